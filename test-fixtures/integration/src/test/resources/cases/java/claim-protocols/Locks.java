import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.ClaimTable;
import dev.fencing.annotations.ConfiguredTable;
import dev.fencing.annotations.FencingEpoch;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

@ClaimTable(value = "locks", epochColumn = "epoch", statusColumn = "-", leaseColumn = "ends")
@ConfiguredTable("locks")
class Locks {
    private final JdbcTemplate jdbc;
    private final String table;

    Locks(JdbcTemplate jdbc, String table) {
        this.jdbc = jdbc;
        this.table = table;
    }

    // expect: EpochReset
    int delete(String name, @FencingEpoch long epoch) {
        return jdbc.update("DELETE FROM " + table + " WHERE name = ? AND epoch = ?", name, epoch);
    }

    @ClaimStatement
    Long acquire(String name) {
        return jdbc.queryForObject("INSERT INTO " + table + " (name, epoch, ends) VALUES (?, 1, now() + interval '9 s')"
                + " ON CONFLICT (name) DO UPDATE SET epoch = " + table + ".epoch + 1, ends = excluded.ends"
                + " WHERE " + table + ".ends < now() RETURNING epoch", Long.class, name);
    }

    @ClaimStatement
    @Transactional
    public int lockFirst() {
        String name = jdbc.queryForObject("SELECT name FROM " + table + " WHERE ends < now() LIMIT 1 FOR UPDATE", String.class);
        return jdbc.update("UPDATE " + table + " SET holder = 'me', epoch = epoch + 1, ends = now() + interval '9 s' WHERE name = ?", name);
    }

    // The FROM of extract() does not start a FROM clause, so the query has only one computed table name.
    @ClaimStatement
    @Transactional
    public int lockAndExtract() {
        String name = jdbc.queryForObject("SELECT name FROM " + table + " WHERE ends < now()"
                + " ORDER BY extract(epoch FROM " + table + ".ends) LIMIT 1 FOR UPDATE", String.class);
        return jdbc.update("UPDATE " + table + " SET holder = 'me', epoch = epoch + 1, ends = now() + interval '9 s' WHERE name = ?", name);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public int withoutLock() {
        String name = jdbc.queryForObject("SELECT name FROM " + table + " WHERE ends < now() LIMIT 1", String.class);
        return jdbc.update("UPDATE " + table + " SET holder = 'me', epoch = epoch + 1, ends = now() + interval '9 s' WHERE name = ?", name);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public int lockOtherTable() {
        String name = jdbc.queryForObject("SELECT name FROM " + table + "_archive WHERE ends < now() LIMIT 1 FOR UPDATE", String.class);
        return jdbc.update("UPDATE " + table + " SET holder = 'me', epoch = epoch + 1, ends = now() + interval '9 s' WHERE name = ?", name);
    }

    int release(String name, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE %s SET ends = NULL WHERE name = ? AND epoch = ?".formatted(table), name, epoch);
    }

    // expect: FencedResultIgnored
    void releaseUnchecked(String name, @FencingEpoch long epoch) {
        jdbc.update("UPDATE " + table + " SET ends = NULL WHERE name = ? AND epoch = ?", name, epoch);
        new java.io.File(name).delete();
    }

    // expect: FencedResultIgnored
    void finish(String name, @FencingEpoch long epoch) {
        release(name, epoch);
        new java.io.File(name).delete();
    }

    // expect: UnfencedAcknowledgement
    int releaseByName(String name) {
        return jdbc.update("UPDATE " + table + " SET ends = NULL WHERE name = ?", name);
    }

    // expect: UnverifiableWrite
    @ConfiguredTable("misspelt")
    int undeclared(String name) {
        return jdbc.update("UPDATE " + table + " SET ends = NULL WHERE name = ?", name);
    }
}
