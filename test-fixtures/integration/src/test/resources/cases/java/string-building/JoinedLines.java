package cases.text;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.*;
import java.util.stream.*;
import org.springframework.jdbc.core.JdbcTemplate;

/** Statements whose lines stand in a list, an array or a stream: only the whole is one. */
class JoinedLines {

    private final JdbcTemplate jdbc;

    JoinedLines(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int ofList(String sku, FencingToken token) {
        String sql = String.join(" ", List.of("DELETE FROM inventory", "WHERE sku = ? AND writer_epoch < ?"));
        return jdbc.update(sql, sku, token.epoch());
    }

    @FencedWrite("inventory")
    int ofArray(String sku, FencingToken token) {
        String[] lines = {"DELETE FROM inventory", "WHERE sku = ? AND writer_epoch < ?"};
        return jdbc.update(String.join("\n", lines), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int ofStream(String sku, FencingToken token) {
        String sql = Stream.of("DELETE FROM inventory", "WHERE sku = ? AND writer_epoch < ?")
                .collect(Collectors.joining(" "));
        return jdbc.update(sql, sku, token.epoch());
    }

    @FencedWrite("inventory")
    int conditions(String sku, FencingToken token) {
        String conditions = Stream.of("sku = ?", "writer_epoch < ?").collect(Collectors.joining(" AND "));
        return jdbc.update("DELETE FROM inventory WHERE " + conditions, sku, token.epoch());
    }

    @FencedWrite("inventory")
    int eitherCondition(String sku, FencingToken token) {
        String conditions = Stream.of("sku = ?", "writer_epoch < ?").collect(Collectors.joining(" OR "));
        // expect: MissingEpochPredicate
        return jdbc.update("DELETE FROM inventory WHERE " + conditions, sku, token.epoch());
    }

    int pieces(String sku) {
        // expect: UnfencedWrite
        String sql = Stream.of("DELETE", "FROM inventory", "WHERE sku = ?").collect(Collectors.joining(" "));
        return jdbc.update(sql, sku);
    }

    int piecesOfArray() {
        // expect: UnfencedWrite
        String[] words = {"DELETE", "FROM", "inventory"};
        return jdbc.update(Arrays.stream(words).collect(Collectors.joining(" ", "/* nightly */ ", "")));
    }

    int piecesOfList() {
        // expect: none
        return jdbc.update(List.of("DELETE", "FROM", "inventory_request").stream().collect(Collectors.joining(" ")));
    }
}
