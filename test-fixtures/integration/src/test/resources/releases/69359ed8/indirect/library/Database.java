package com.example.orm;

/** Stands for a library of which Fencing has no model. Only its class file is on the class path. */
public class Database {
    public Database(javax.sql.DataSource pool) {}

    public void store(Object entity) {}
}
