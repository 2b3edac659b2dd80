package com.example.depot;

import com.baomidou.mybatisplus.annotation.TableName;
import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import com.baomidou.mybatisplus.extension.service.IService;
import com.baomidou.mybatisplus.extension.service.impl.ServiceImpl;
import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.NonJobWriter;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PostMapping;

class Services {
    @TableName("parcel")
    static class Row { Long id; }

    interface Rows extends BaseMapper<Row> {}

    interface Desk extends IService<Row> {}

    @NonJobWriter(tables = "parcel", reason = "the front desk")
    static class FrontDesk extends ServiceImpl<Rows, Row> implements Desk {}

    static class Sweeper extends ServiceImpl<Rows, Row> {
        // expect: none
        @Override
        public boolean save(Row row) {
            return super.save(row);
        }
    }

    Desk desk;
    Sweeper sweeper;

    // expect: none
    @PostMapping("/remove")
    public void request() {
        desk.removeById(1L);
    }

    // expect: none
    @FencedJob(value = "sweep", transactions = FencedJob.Transactions.ONE)
    public void fenced() {
        desk.removeById(1L);
        sweeper.save(new Row());
    }

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily")
    public void unfenced() {
        desk.removeById(1L);
    }
}
