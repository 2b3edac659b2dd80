import org.springframework.jdbc.core.JdbcTemplate;

class TenantCleanup {
    private JdbcTemplate jdbc;

    public int clear(String prefix) {
        return jdbc.update(
                "DELETE FROM " + prefix + "inventory WHERE quantity = 0");
    }
}
