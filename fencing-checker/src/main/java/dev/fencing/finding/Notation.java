package dev.fencing.finding;

/** The syntax in which a statement and its suggested fixes are written. */
public enum Notation {
    /** JDBC SQL. */
    SQL,
    /** JPQL or HQL, which qualifies attributes with entity aliases. */
    ENTITIES,
    /** A MyBatis statement without dynamic elements. */
    MAPPER,
    /**
     * A MyBatis statement with dynamic elements such as {@code <if>}. It produces several SQL strings, so a fix cannot
     * be shown as one corrected statement.
     */
    DYNAMIC_MAPPER,
    /** An iBATIS 2 statement, translated to MyBatis syntax. */
    SQL_MAP
}
