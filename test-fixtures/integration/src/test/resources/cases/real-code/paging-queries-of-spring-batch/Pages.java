package example;

import java.util.List;
import org.springframework.batch.item.database.PagingQueryProvider;
import org.springframework.jdbc.core.JdbcTemplate;

class Pages {
    <P extends PagingQueryProvider> List<Long> first(JdbcTemplate jdbc, P provider) {
        // expect: none
        String sql = provider.generateFirstPageQuery(10);
        return jdbc.queryForList(sql, Long.class);
    }

    void delete(JdbcTemplate jdbc, PagingQueryProvider provider) {
        // expect: UnfencedWrite
        jdbc.update("DELETE FROM inventory WHERE sku IN (" + provider.generateRemainingPagesQuery(10) + ")");
    }
}
