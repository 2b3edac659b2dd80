package cases.daolayer;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcTemplate;

/** IN lists and pages. */
class Paged {

    private static final String COLUMNS = String.join(", ", "sku", "quantity", "writer_epoch");

    private final JdbcTemplate jdbc;

    Paged(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    List<String> find(List<String> skus) {
        String marks = String.join(", ", Collections.nCopies(skus.size(), "?"));
        return jdbc.queryForList("SELECT sku FROM inventory WHERE sku IN (" + marks + ")", String.class, skus.toArray());
    }

    int dropRequests(List<String> skus) {
        String marks = skus.stream().map(sku -> "?").collect(Collectors.joining(", "));
        return jdbc.update("DELETE FROM request WHERE sku IN (" + marks + ")", skus.toArray());
    }

    int drop(List<String> skus) {
        String marks = skus.stream().map(sku -> "?").collect(Collectors.joining(", ", "(", ")"));
        // expect: UnfencedWrite
        return jdbc.update("DELETE FROM inventory WHERE sku IN " + marks, skus.toArray());
    }

    List<java.util.Map<String, Object>> page(int from) {
        String sql = "SELECT " + COLUMNS + " FROM inventory ORDER BY sku LIMIT 10 OFFSET " + from;
        return jdbc.queryForList(sql);
    }

    String insert(String[] columns) {
        return "INSERT INTO request (" + String.join(",", columns) + ") VALUES ("
                + Arrays.stream(columns).map(c -> "?").collect(Collectors.joining(",")) + ")";
    }
}
