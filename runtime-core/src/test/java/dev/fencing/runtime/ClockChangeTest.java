package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.store.ClaimMark;
import dev.fencing.runtime.internal.store.ExpiredClaims;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Leases on MariaDB and MySQL keep their length when the session's time zone starts or ends daylight saving time. */
@Tag("slow")
class ClockChangeTest {

    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final long SPRING = Instant.parse("2026-03-29T01:00:00Z").getEpochSecond();
    private static final long AUTUMN = Instant.parse("2026-10-25T01:00:00Z").getEpochSecond();

    @ParameterizedTest
    @CsvSource({"MARIADB, false", "MARIADB, true", "MYSQL_DRIVER, false", "MYSQL_DRIVER, true"})
    void aLeaseLastsAsLongAsRequested(TestDatabase database, boolean preparesOnServer) throws Exception {
        JobService service = JobService.on(database, "&useServerPrepStmts=" + preparesOnServer);
        loadBerlin(service);
        try (HikariDataSource session = service.pool(1)) {
            session.setConnectionInitSql("SET time_zone = 'Europe/Berlin'");
            Arbiter arbiter = Arbiter.of(session, JobTable.of("jobs"));
            for (long now : new long[] {SPRING - 10, AUTUMN - 3610, AUTUMN - 10, AUTUMN + 10, AUTUMN + 3590}) {
                service.execute("DELETE FROM jobs");
                setClock(session, now);
                try (Connection connection = session.getConnection()) {
                    arbiter.enqueue(connection, JobId.of(7), Duration.ZERO);
                }
                FencingToken token =
                        arbiter.claim(JobId.of(7), "a", LEASE).orElseThrow().token();
                assertThat(expiry(service)).isEqualTo(now + 30);
                setClock(session, now + 1);
                arbiter.renew(token, LEASE).orThrow();
                assertThat(expiry(service)).isEqualTo(now + 31);
                assertThat(arbiter.claimDue(1, "b", LEASE)).isEmpty();
                assertThat(arbiter.rescue()).isZero();

                setClock(session, now + 32);
                FencingToken next = arbiter.claimDue(1, "b", LEASE).get(0).token();
                assertThat(expiry(service)).isEqualTo(now + 62);
                arbiter.retryLater(next, Duration.ofHours(1)).orThrow();
                assertThat(service.number("SELECT UNIX_TIMESTAMP(run_at) FROM jobs"))
                        .isEqualTo(now + 3632);
            }
            try (Connection connection = session.getConnection()) {
                assertThat(Jdbc.exists(connection, "SELECT 1 FROM DUAL WHERE @@time_zone = 'Europe/Berlin'"))
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void datetimeColumnsStayInLocalTime(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.execute("ALTER TABLE jobs MODIFY run_at DATETIME(6), MODIFY lease_expires_at DATETIME(6)");
        try (HikariDataSource session = service.pool(1)) {
            session.setConnectionInitSql("SET time_zone = '+05:00'");
            OwnWork.inOwnStatement(
                    session,
                    connection -> Jdbc.update(
                            connection, "INSERT INTO jobs (id, status, run_at) VALUES (7, 'pending', NOW())"));

            assertThat(Arbiter.of(session, JobTable.of("jobs")).claimDue(1, "w", LEASE))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void aTakeoverIsRecordedEvenIfItsTimeDoesNotExistInTheSessionsZone(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        JobTable table = JobTable.of("fencing_lease");
        ClaimMark first = new ClaimMark(table.schema(), JobId.of("report"), 1);
        // The driver sends the time as the JVM's local time. Let the session's clocks skip the hour around it.
        long skipped = Timestamp.from(ExpiredClaims.recordedTime(first))
                .toLocalDateTime()
                .toEpochSecond(ZoneOffset.UTC);
        service.execute("REPLACE INTO mysql.time_zone VALUES (2, 'N')");
        service.execute("REPLACE INTO mysql.time_zone_name VALUES ('Test/Gap', 2)");
        service.execute("REPLACE INTO mysql.time_zone_transition_type VALUES (2, 0, 0, 0, 'A'), (2, 1, 3600, 1, 'B')");
        service.execute("REPLACE INTO mysql.time_zone_transition VALUES (2, 1, 0), (2, " + (skipped - 1800) + ", 1)");
        try (HikariDataSource sessions = service.pool(3)) {
            sessions.setConnectionInitSql("SET time_zone = 'Test/Gap'");
            Arbiter arbiter = Arbiter.of(sessions, table);
            try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
                NamedLeases leases = NamedLeases.of(keeper);
                assertThat(leases.tryAcquire("report", "a", LEASE)).isPresent();
                service.execute("UPDATE fencing_lease SET lease_expires_at = '2001-01-01 00:00:00'");

                assertThat(leases.tryAcquire("report", "b", LEASE)).isPresent();
                boolean isRecorded = OwnWork.inOwnStatement(
                        sessions, connection -> arbiter.takeover().expired().isTakeoverRecorded(connection, first));
                assertThat(isRecorded).isTrue();
            }
        }
    }

    private static long expiry(JobService service) throws SQLException {
        return service.number("SELECT UNIX_TIMESTAMP(lease_expires_at) FROM jobs");
    }

    private static void setClock(DataSource session, long epochSecond) throws SQLException {
        OwnWork.inOwnStatement(session, connection -> Jdbc.update(connection, "SET timestamp = " + epochSecond));
    }

    /** Defines the zone Europe/Berlin, because a new server's time zone tables are empty. */
    private static void loadBerlin(JobService service) throws SQLException {
        service.execute("REPLACE INTO mysql.time_zone VALUES (1, 'N')");
        service.execute("REPLACE INTO mysql.time_zone_name VALUES ('Europe/Berlin', 1)");
        service.execute(
                "REPLACE INTO mysql.time_zone_transition_type VALUES (1, 0, 3600, 0, 'CET'), (1, 1, 7200, 1, 'CEST')");
        service.execute(
                "REPLACE INTO mysql.time_zone_transition VALUES (1, " + SPRING + ", 1), (1, " + AUTUMN + ", 0)");
    }
}
