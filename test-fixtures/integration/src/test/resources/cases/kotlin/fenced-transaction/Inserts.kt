package ledger

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import dev.fencing.runtime.FencedRows
import dev.fencing.runtime.FencedStatement
import dev.fencing.runtime.FencedTransaction
import org.springframework.jdbc.core.JdbcTemplate

class Inserts(private val jdbc: JdbcTemplate) {

    @FencedWrite("inventory")
    fun upsert(tx: FencedTransaction) {
        UPSERT.bind(tx.token()).execute(tx.connection()).orThrow()
    }

    @FencedWrite("inventory")
    fun insert(job: Long, @FencingEpoch epoch: Long) {
        jdbc.update(CHECKED, epoch, job, epoch)

        // expect: UnfencedInsert
        jdbc.update(CHECKED, epoch, epoch, job)

        // expect: UnfencedInsert
        jdbc.update(INSERT, epoch)

        // expect: UnfencedInsert, FencedResultIgnored
        jdbc.update(
            """
            $INSERT ON CONFLICT (sku) DO UPDATE SET writer_epoch = EXCLUDED.writer_epoch
            WHERE inventory.writer_epoch < EXCLUDED.writer_epoch
            """.trimIndent(),
            epoch,
        )
    }

    @FencedWrite("inventory")
    fun inTransaction(tx: FencedTransaction) {
        tx.connection().prepareStatement(INSERT).run {
            setLong(1, tx.token().epoch())
            executeUpdate()
        }

        // expect: MissingEpochPredicate
        tx.connection().prepareStatement("UPDATE inventory SET quantity = 0").executeUpdate()
    }

    companion object {
        private const val INSERT = "INSERT INTO inventory (sku, writer_epoch) VALUES ('a', ?)"
        private const val CHECKED = "INSERT INTO inventory (sku, writer_epoch) SELECT 'a', ?" +
            " WHERE EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)"

        private val UPSERT = FencedStatement.upsert(
            "INSERT INTO inventory (sku, writer_epoch) VALUES ('a', :epoch) ON CONFLICT (sku) DO UPDATE" +
                " SET writer_epoch = :epoch WHERE inventory.writer_epoch < :epoch",
            FencedRows.of("inventory").sharedCounter("job_epoch").where("sku = 'a'"),
        )
    }
}
