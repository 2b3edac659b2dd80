package dev.fencing.rule;

/** The syntax in which a statement and its suggested fixes are written. */
public enum Notation {
    /** JDBC SQL. */
    SQL("?"),
    /** JPQL or HQL, which qualifies attributes with entity aliases. */
    ENTITIES(":epoch"),
    /** A MyBatis statement without dynamic elements. */
    MAPPER("#{epoch}"),
    /** A MyBatis statement with dynamic elements. No single variant can replace it. */
    DYNAMIC_MAPPER("#{epoch}"),
    /** An iBATIS 2 statement, translated to MyBatis syntax. */
    SQL_MAP("#{epoch}");

    private final String placeholder;

    Notation(String placeholder) {
        this.placeholder = placeholder;
    }

    /** Returns the usual bind parameter for the epoch. */
    public String placeholder() {
        return placeholder;
    }

    /** Returns whether columns are qualified with the table's alias, if it has one. */
    public boolean isQualified() {
        return this == ENTITIES;
    }

    /** Returns whether a corrected statement can replace the original. */
    public boolean isWhole() {
        return switch (this) {
            case SQL, ENTITIES, MAPPER -> true;
            case DYNAMIC_MAPPER, SQL_MAP -> false;
        };
    }
}
