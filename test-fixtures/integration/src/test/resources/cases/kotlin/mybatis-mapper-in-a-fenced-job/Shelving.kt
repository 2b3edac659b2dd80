package com.example.library

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.FencedWrite
import org.apache.ibatis.annotations.Mapper
import org.apache.ibatis.annotations.Update
import org.springframework.stereotype.Component

@Mapper
interface Books {

    // Spring binds the mapper to the job's transaction, as it does a @Modifying query.
    // expect: none
    @FencedWrite("book")
    @Update("UPDATE book SET shelved = true WHERE returned")
    fun shelveReturned(): Int
}

@Component
class Nightly(private val books: Books) {

    // expect: none
    @FencedJob("shelving", transactions = FencedJob.Transactions.ONE)
    fun run() {
        books.shelveReturned()
    }
}
