class Stock {
    void label(java.sql.Statement sql) throws Exception {
        sql.executeUpdate("UPDATE inventory SET label = 'men\\'s';");
    }
}
