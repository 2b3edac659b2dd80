package dev.fencing.sql.schema;

/**
 * A column of a table.
 *
 * @param name its name, without quotes and in lower case
 * @param nullable whether it may be NULL
 * @param startsAtZero whether its default is 0
 * @param inKey whether its {@code CREATE TABLE} makes it a part of the primary key
 */
public record Column(String name, DataType type, boolean nullable, boolean startsAtZero, boolean inKey) {

    /** Creates a column that is not known to be in the primary key. */
    public Column(String name, DataType type, boolean nullable, boolean startsAtZero) {
        this(name, type, nullable, startsAtZero, false);
    }

    Column asKey() {
        return new Column(name, type, nullable, startsAtZero, true);
    }

    Column named(String other) {
        return new Column(other, type, nullable, startsAtZero, inKey);
    }

    Column typed(DataType other) {
        return new Column(name, other, nullable, startsAtZero, inKey);
    }

    Column nullable(boolean other) {
        return new Column(name, type, other, startsAtZero, inKey);
    }
}
