package example.depot;

import static java.lang.String.*;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;

class Crates {
    private static final String TABLE = "crate";
    private static final String KEY = "clear";
    private static final String EMPTY = "truncate crate";

    // expect: UnfencedWrite
    private final StringBuilder text = new StringBuilder("DELETE FROM ");

    private final AtomicReference<FencingToken> latest = new AtomicReference<>();
    JdbcTemplate jdbc;

    // expect: none
    @FencedWrite(TABLE)
    int stamp(long id, FencingToken token) {
        String sql = format("UPDATE %s SET writer_epoch = ? WHERE id = ? AND writer_epoch < ?", TABLE);
        return jdbc.update(sql, token.epoch(), id, token.epoch());
    }

    // expect: none
    @FencedWrite(TABLE)
    int builderDeclaredWithVar(long id, @FencingEpoch long epoch) {
        var sql = new StringBuilder("DELETE FROM crate WHERE id = ").append(id);
        sql.append(" AND writer_epoch < ?");
        return jdbc.update(sql.toString(), epoch);
    }

    @FencedWrite(TABLE)
    void stampOrThrow(FencingToken token) {
        if (stamp(1, token) == 0) {
            throw new IllegalStateException();
        }
    }

    // expect: FencedOutSwallowed
    void streamInAVariable(List<Long> ids, FencingToken token) {
        Stream<Long> all = ids.stream();
        all.filter(id -> stamp(id, token) == 0).forEach(id -> System.out.println(id));
    }

    // expect: FencedOutSwallowed
    void streamInParentheses(List<Long> ids, FencingToken token) {
        ((ids.stream()).filter(id -> stamp(id, token) == 0)).forEach(id -> System.out.println(id));
    }

    // expect: FencedOutSwallowed
    void futureInAVariable(FencingToken token) {
        var task = CompletableFuture.runAsync(() -> stampOrThrow(token));
        task.exceptionally(failure -> null).join();
        stampOrThrow(token);
    }

    void builderBehindAGetter(Consumer<String> database) {
        text().append("crate WHERE open");
        database.accept(text().toString());
    }

    private StringBuilder text() {
        return text;
    }

    // expect: UnfencedWrite
    void joinedForAMessage() {
        List<String> statements = new ArrayList<>();
        statements.add("DELETE FROM label");
        statements.add("DELETE FROM crate");
        String running = "running " + join("; ", statements);
        System.out.println(running);
        for (String each : statements) {
            jdbc.execute(each);
        }
    }

    // expect: UnfencedWrite
    void constantAmongTitles() {
        Map<String, String> titles = Map.of(KEY, EMPTY);
        jdbc.execute(titles.get(KEY));
    }

    // expect: UnverifiableWrite
    void markerOfAPrefix(UnaryOperator<String> prefixes) {
        jdbc.update(prefixes.apply("DELETE FROM #__crate"));
    }

    void start(FencingToken token) {
        Objects.requireNonNull(latest()).set(token);
    }

    // expect: EpochNotFromClaim
    int sharedTokenBehindAGetter() {
        return stamp(1, latest().get());
    }

    private final AtomicReference<FencingToken> newest = new AtomicReference<>();

    void startThroughAVariable(FencingToken token) {
        var holder = Objects.requireNonNull(newest);
        holder.set(token);
    }

    // expect: EpochNotFromClaim
    int sharedTokenSetThroughAVariable() {
        return stamp(1, newest.get());
    }

    private AtomicReference<FencingToken> latest() {
        return latest;
    }
}
