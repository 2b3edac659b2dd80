import org.springframework.jdbc.core.JdbcTemplate;

class Archive {
    JdbcTemplate jdbc;

    static class Table {
        private final String name;

        Table(String name) {
            this.name = name;
        }

        String getName() {
            return name;
        }
    }

    static class Old extends Table {
        Old(String name) {
            super(name + "_old");
        }
    }

    void clear(Old old) {
        String sql = "DELETE FROM " + old.getName();
        jdbc.update(sql);
        jdbc.update((sql + " WHERE days > 14").replaceAll("[0-9]+$", "28"));
    }
}
