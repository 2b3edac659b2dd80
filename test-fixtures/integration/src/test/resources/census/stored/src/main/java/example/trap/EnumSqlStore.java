package example.trap;

public enum EnumSqlStore {
    RESET("UPDATE account SET balance = 0"),
    COUNT("SELECT count(*) FROM account");
    final String sql;

    EnumSqlStore(String text) {
        this.sql = text;
    }

    String sql() {
        return sql;
    }
}
