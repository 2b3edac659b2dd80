// Update counts and bound epochs.
package post

import dev.fencing.annotations.*
import io.github.oshai.kotlinlogging.KotlinLogging
import kotlinx.coroutines.*
import kotliquery.*
import org.jooq.DSLContext
import org.jooq.impl.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate
import org.springframework.stereotype.Service

/** Has the shape of a table from jOOQ's Kotlin generator. */
open class Tariff : TableImpl<org.jooq.Record>(DSL.name("tariff")) {
    val ID = createField(DSL.name("id"), SQLDataType.BIGINT, this, "")
    val WRITER_EPOCH = createField(DSL.name("writer_epoch"), SQLDataType.BIGINT, this, "")
}

val TARIFF = Tariff()

@Service class BadCaughtCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        runCatching { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) }.getOrThrow()
    }
}

@Service class GoodCaughtCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(runCatching { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) }.getOrThrow() == 1)
    }
}

@Service class BadDefaultedCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        runCatching { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) }.getOrElse { throw it }
    }
}

@Service class GoodDefaultedCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(runCatching { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) }.getOrElse { throw it } == 1)
    }
}

@Service class BadBlockingCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        runBlocking { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) }
    }
}

@Service class GoodBlockingCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(runBlocking { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) } == 1)
    }
}

@Service class BadContextCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        runBlocking { withContext(Dispatchers.IO) { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) } }
    }
}

@Service class GoodContextCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(runBlocking { withContext(Dispatchers.IO) { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) } } == 1)
    }
}

@Service class BadAwaitedCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        runBlocking { async { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) }.await() }
    }
}

@Service class GoodAwaitedCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(runBlocking { async { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) }.await() } == 1)
    }
}

@Service class BadLoggedCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e).also { KotlinLogging.logger {}.info { "rows: $it" } }
    }
}

@Service class GoodLoggedCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e).also { KotlinLogging.logger {}.info { "rows: $it" } } == 1)
    }
}

@Service class BadSessionCount(private val session: Session) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        using(session) { it.update(queryOf("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", mapOf("id" to 1, "e" to e))) }
    }
}

@Service class GoodSessionCount(private val session: Session) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(using(session) { it.update(queryOf("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", mapOf("id" to 1, "e" to e))) } == 1)
    }
}

@Service class BadActionCount(private val session: Session) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        session.run(queryOf("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e).asUpdate)
    }
}

@Service class GoodActionCount(private val session: Session) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(session.run(queryOf("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e).asUpdate) == 1)
    }
}

@Service class BadSummedCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        println(listOf(1, 2).map { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) }.sum())
    }
}

@Service class BadSucceededCount(private val jdbc: JdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(runCatching { jdbc.update("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", e, e) }.isSuccess)
    }
}

@Service class GoodPlusMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", mapOf("id" to 1, "e" to 0L) + mapOf("e" to e)) == 1)
    }
}

@Service class BadPlusMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", mapOf("id" to 1, "e" to e) + mapOf("e" to 0L)) == 1)
    }
}

@Service class GoodBuiltMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", buildMap<String, Any> { put("id", 1); put("e", e) }) == 1)
    }
}

@Service class BadBuiltMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", buildMap<String, Any> { put("id", 1); put("e", 0L) }) == 1)
    }
}

@Service class GoodListedMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", listOf("id" to 1, "e" to e).toMap()) == 1)
    }
}

@Service class BadListedMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", listOf("id" to 1, "e" to e, "e" to 0L).toMap()) == 1)
    }
}

@Service class GoodCopiedMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", mutableMapOf("id" to 1L).apply { put("e", e) }.toMap()) == 1)
    }
}

@Service class BadCopiedMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", mutableMapOf("id" to 1L).apply { put("e", 0L) }.toMap()) == 1)
    }
}

@Service class GoodAddedMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", mutableMapOf("id" to 1L, "e" to 0L).also { it += "e" to e }) == 1)
    }
}

@Service class BadAddedMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", mutableMapOf("id" to 1L, "e" to e).also { it += "e" to 0L }) == 1)
    }
}

@Service class BadOverriddenMap(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = :id AND writer_epoch < :e", mapOf("e" to e) + (if (flag()) mapOf("e" to 0L) else emptyMap())) == 1)
    }
}

@Service class GoodColumn(private val sql: DSLContext) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(sql.update(TARIFF).set(TARIFF.WRITER_EPOCH, e).where(TARIFF.ID.eq(1)).and(TARIFF.WRITER_EPOCH.lt(e)).execute() == 1)
    }
}

@Service class BadColumn(private val sql: DSLContext) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        check(sql.update(TARIFF).set(TARIFF.WRITER_EPOCH, e).where(TARIFF.ID.lt(e)).execute() == 1)
    }
}

@Service class BadOptionalPair(private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        val pairs = mutableListOf("e" to 0L)
        if (flag()) pairs.add("e" to e)
        check(named.update("UPDATE tariff SET writer_epoch = :e WHERE id = 1 AND writer_epoch < :e", pairs.toMap()) == 1)
    }
}

@Service class GoodReturnedRow(private val session: Session) {
    @FencedWrite("tariff") fun set(@FencingEpoch e: Long) {
        val update = queryOf("UPDATE tariff SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ? RETURNING id", e, e)
        session.single(update) { it.int(1) } ?: error("superseded")
    }
}
