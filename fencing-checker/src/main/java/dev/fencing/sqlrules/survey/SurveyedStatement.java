package dev.fencing.sqlrules.survey;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The columns that some SQL, a query or a change to an entity stores and tests. Each instance is one place in the code.
 */
public final class SurveyedStatement {
    /** What it does to a row. */
    public enum Kind {
        QUERY,
        LOCKING_QUERY,
        INSERT,
        UPDATE,
        DELETE,
        ENTITY_CHANGE,
        /** A change to an entity with a version, which the method has not loaded itself. */
        VERSIONED_CHANGE
    }

    /** Where it stands. The method is empty for a script. */
    public record Source(String path, int start, String method, String text) {}

    private final Kind kind;
    private final Source source;
    private final Map<String, Supplier<StoredValue>> stores;
    private final List<ColumnTest> tests;

    public SurveyedStatement(
            Kind kind, Source source, Map<String, Supplier<StoredValue>> stores, List<ColumnTest> tests) {
        this.kind = kind;
        this.source = source;
        this.stores = stores;
        this.tests = tests;
    }

    public Kind kind() {
        return kind;
    }

    public Source source() {
        return source;
    }

    public boolean isQuery() {
        return kind == Kind.QUERY || kind == Kind.LOCKING_QUERY;
    }

    boolean changesRow() {
        return !isQuery() && kind != Kind.INSERT;
    }

    Stream<String> assigned() {
        return stores.keySet().stream();
    }

    boolean assigns(String column) {
        return stores.containsKey(column);
    }

    StoredValue value(String column) {
        return stores.getOrDefault(column, () -> StoredValue.UNKNOWN).get();
    }

    boolean stores(String column, StoredValue.Kind wanted) {
        return assigns(column) && value(column).kind() == wanted;
    }

    /** Whether it stores a value that can belong to one claim. A release stores NULL or a constant, such as 0. */
    boolean fills(String column) {
        return assigns(column) && !stores(column, StoredValue.Kind.NULL) && !stores(column, StoredValue.Kind.CONSTANT);
    }

    boolean clears(String column) {
        return stores(column, StoredValue.Kind.NULL) || value(column).equals(StoredValue.constant(""));
    }

    /** Whether it deletes old rows, and not the one of some job. */
    boolean isPurge() {
        return kind == Kind.DELETE && tested().anyMatch(this::testsAge) && tested().noneMatch(this::compares);
    }

    public Stream<String> tested() {
        return tests.stream().map(ColumnTest::column);
    }

    boolean tests(String column, ColumnTest.Kind... kinds) {
        return testsOf(column, kinds).findAny().isPresent();
    }

    /** Returns the constants that its condition lets a column have; none if they are unknown. */
    List<String> accepted(String column) {
        return constants(testsOf(column, ColumnTest.Kind.EQUALS));
    }

    /** The same, with the constants that Java compares the column with. */
    List<String> mentioned(String column) {
        return constants(testsOf(column, ColumnTest.Kind.EQUALS, ColumnTest.Kind.COMPARED));
    }

    /** Whether it compares a column with a value that is no constant. */
    boolean compares(String column) {
        return testsOf(column, ColumnTest.Kind.EQUALS, ColumnTest.Kind.COMPARED)
                .map(test -> test.value().get().kind())
                .anyMatch(value -> value != StoredValue.Kind.CONSTANT && value != StoredValue.Kind.NULL);
    }

    /** Whether it may find a row with one of some statuses. */
    boolean mayFind(String column, List<String> statuses) {
        return accepted(column).isEmpty() || compares(column) || !Collections.disjoint(accepted(column), statuses);
    }

    /** Whether it looks for a value that it is given, and not for one in another table. */
    boolean selectsBy(String column) {
        return testsOf(column, ColumnTest.Kind.EQUALS)
                .anyMatch(test -> test.value().get().kind() != StoredValue.Kind.JOINED);
    }

    /** Whether it compares a column with a value that differs from call to call. */
    boolean isGiven(String column) {
        return testsOf(column, ColumnTest.Kind.EQUALS)
                .anyMatch(test -> test.value().get().equals(StoredValue.UNKNOWN));
    }

    boolean skipsLocked() {
        return source.text().matches("(?is).*\\bSKIP\\s+LOCKED\\b.*");
    }

    boolean isOfEntity() {
        return kind == Kind.ENTITY_CHANGE || kind == Kind.VERSIONED_CHANGE;
    }

    public boolean testsAge(String column) {
        return tests(column, ColumnTest.Kind.LESS, ColumnTest.Kind.ORDERED);
    }

    private Stream<ColumnTest> testsOf(String column, ColumnTest.Kind... kinds) {
        return tests.stream()
                .filter(test ->
                        test.column().equals(column) && Arrays.asList(kinds).contains(test.kind()));
    }

    private static List<String> constants(Stream<ColumnTest> tests) {
        return tests.flatMap(test -> test.value().get().constants().stream())
                .distinct()
                .toList();
    }
}
