package com.example.depot

import com.baomidou.mybatisplus.annotation.TableName
import com.baomidou.mybatisplus.core.mapper.BaseMapper
import com.baomidou.mybatisplus.extension.service.IService
import com.baomidou.mybatisplus.extension.service.impl.ServiceImpl
import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.NonJobWriter
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.web.bind.annotation.PostMapping

@Service
class Services(private val desk: Desk, private val sweeper: Sweeper) {
    @TableName("parcel")
    class Row(var id: Long? = null)

    interface Rows : BaseMapper<Row>

    interface Desk : IService<Row>

    @NonJobWriter(tables = ["parcel"], reason = "the front desk")
    class FrontDesk : ServiceImpl<Rows, Row>(), Desk

    class Sweeper : ServiceImpl<Rows, Row>() {
        // expect: none
        override fun save(row: Row) = super.save(row)
    }

    // expect: none
    @PostMapping("/remove")
    fun request() {
        desk.removeById(1L)
    }

    // expect: none
    @FencedJob("sweep", transactions = FencedJob.Transactions.ONE)
    fun fenced() {
        desk.removeById(1L)
        sweeper.save(Row())
    }

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily")
    fun unfenced() {
        desk.removeById(1L)
    }
}
