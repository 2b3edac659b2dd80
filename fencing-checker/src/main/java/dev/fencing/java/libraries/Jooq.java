package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.AddsColumns;
import dev.fencing.java.libraries.Operation.AddsValues;
import dev.fencing.java.libraries.Operation.Assigns;
import dev.fencing.java.libraries.Operation.BeginsRow;
import dev.fencing.java.libraries.Operation.Builds;
import dev.fencing.java.libraries.Operation.Calculates;
import dev.fencing.java.libraries.Operation.Combines;
import dev.fencing.java.libraries.Operation.Compares;
import dev.fencing.java.libraries.Operation.ConstantFragment;
import dev.fencing.java.libraries.Operation.Executes;
import dev.fencing.java.libraries.Operation.Joins;
import dev.fencing.java.libraries.Operation.MayWrite;
import dev.fencing.java.libraries.Operation.Names;
import dev.fencing.java.libraries.Operation.Narrows;
import dev.fencing.java.libraries.Operation.Negates;
import dev.fencing.java.libraries.Operation.NoEffect;
import dev.fencing.java.libraries.Operation.OnExisting;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Passes;
import dev.fencing.java.libraries.Operation.Prepares;
import dev.fencing.java.libraries.Operation.Restricts;
import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.ReturnsRecord;
import dev.fencing.java.libraries.Operation.ReturnsRecords;
import dev.fencing.java.libraries.Operation.ReturnsSql;
import dev.fencing.java.libraries.Operation.Runs;
import dev.fencing.java.libraries.Operation.RunsEach;
import dev.fencing.java.libraries.Operation.Same;
import dev.fencing.java.libraries.Operation.TestsMembership;
import dev.fencing.java.libraries.Operation.Values;
import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.libraries.Operation.Writes;
import dev.fencing.java.libraries.Operation.WritesEntity;
import dev.fencing.java.libraries.Operation.WritesOwn;
import dev.fencing.java.libraries.Operation.WritesTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code org.jooq}: plain SQL, the query builder and updatable records. */
public final class Jooq {

    private static final String CONTEXT = "org.jooq.DSLContext";
    private static final String CONFIGURATION = "org.jooq.Configuration";
    private static final String DSL = "org.jooq.impl.DSL";
    private static final String WITH = "org.jooq.WithStep";

    private static final String[] RENDER = {"render", "renderInlined", "renderNamedParams", "renderNamedOrInlinedParams"
    };
    private static final String[] RECORD = {"fetchOne", "fetchSingle", "fetchAny"};

    private static final Map<String, String> CLAUSES = Map.of(
            "from",
            "FROM",
            "where",
            "WHERE",
            "and",
            "AND",
            "orderBy",
            "ORDER BY",
            "limit",
            "LIMIT",
            "forUpdate",
            "FOR UPDATE",
            "forNoKeyUpdate",
            "FOR NO KEY UPDATE",
            "forShare",
            "FOR SHARE",
            "skipLocked",
            "SKIP LOCKED",
            "noWait",
            "NOWAIT");

    static final Library LIBRARY = Library.named("jOOQ")
            .types(CONTEXT)
            .method(new Runs(0, new Values.InOrder(1), Outcome.COUNT, true), "execute", "executeLarge")
            .method(new Runs(0, new Values.InOrder(1), Outcome.ROWS, true), "fetch*", "resultQuery")
            .method(new Runs(0, new Values.InOrder(1), Outcome.ROWS, true), RECORD)
            .method(new Runs(0, new Values.InOrder(1), Outcome.ROWS, true), "fetch", "fetchOptional")
            .method(new Passes("java.sql.Connection"), "connection", "connectionResult")
            .method(new ReturnsRecord(), RECORD)
            .method(new ReturnsRecord(), "newRecord")
            .method(new ReturnsRecords(), "selectFrom", "fetch", "fetchOptional")
            .method(new RunsEach(), "batch")
            .method(new Runs(0, new Values.None(), Outcome.LATER, true), "batch")
            .method(new Passes(CONFIGURATION), "transaction*", "batched", "batchedResult")
            .method(new ReturnsSql(), RENDER)
            .method(new Returns("java.lang.String"), RENDER)
            .method(new Returns(CONTEXT), "dsl")
            .method(
                    new WritesEntity(0),
                    "batchStore",
                    "batchInsert",
                    "batchUpdate",
                    "batchDelete",
                    "batchMerge",
                    "executeInsert",
                    "executeUpdate",
                    "executeDelete")
            .method(new Returns(CONFIGURATION), "configuration")
            .types(CONFIGURATION, "org.jooq.impl.DefaultConfiguration")
            .method(new Returns(CONFIGURATION), "derive", "deriveSettings", "set")
            .method(new Returns(CONTEXT), "dsl")
            .types("org.jooq.impl.TableImpl", "org.jooq.impl.CustomTable", "org.jooq.impl.DefaultConnectionProvider")
            .types(CONTEXT, DSL)
            .method(new Prepares(0, new Values.InOrder(1)), "query")
            .method(new MayWrite(), "alterTable", "alterTableIfExists", "dropTable", "dropTableIfExists")
            .types(CONTEXT, DSL, WITH)
            .method(new Returns(WITH), "with", "withRecursive")
            .method(new Builds(Verb.UPDATE), "update", "updateQuery")
            .method(new Builds(Verb.DELETE), "delete", "deleteFrom", "deleteQuery")
            .method(new Builds(Verb.INSERT), "insertInto", "insertQuery")
            .method(new WritesTable(0), "mergeInto", "truncate", "truncateTable", "loadInto")
            // After with("name"), the type differs with the number of columns, but it only leads back here.
            .types(WITH)
            .method(new Returns(WITH), "as", "asMaterialized", "asNotMaterialized")
            .types("org.jooq.Table", "org.jooq.TableLike", "org.jooq.TableField", "org.jooq.Name", "org.jooq.Record")
            .types(DSL)
            .method(new Returns(CONTEXT), "using")
            .method(new Prepares(0, new Values.InOrder(1)), "resultQuery")
            .method(new Names(""), "table", "field", "name", "quotedName", "unquotedName")
            .method(new Names("EXCLUDED."), "excluded")
            .method(new Same(), "val", "value", "inline")
            .method(new Writes(), "condition", "sql")
            .method(
                    new ConstantFragment("CURRENT_TIMESTAMP"),
                    "now",
                    "currentTimestamp",
                    "currentLocalDateTime",
                    "currentOffsetDateTime",
                    "currentInstant")
            .method(new Calculates("+"), "timestampAdd", "localDateTimeAdd")
            .method(new Calculates("-"), "timestampSub", "localDateTimeSub")
            .method(new ConstantFragment("TRUE"), "trueCondition", "noCondition")
            .method(new ConstantFragment("FALSE"), "falseCondition")
            .method(new Combines("AND"), "and")
            .method(new Combines("OR"), "or")
            .method(new Negates(), "not")
            .types("org.jooq.Sequence")
            .method(new ConstantFragment("NEXT VALUE FOR a_sequence"), "nextval")
            .types("org.jooq.Query")
            .method(new Assigns(), "set", "setNull", "addValue", "addValueForUpdate", "setRecord", "setRecordForUpdate")
            .method(new AddsColumns(), "columns")
            .method(new AddsValues(), "values")
            .method(new BeginsRow(), "newRecord")
            .method(new Restricts("AND"), "where", "and", "addConditions")
            .method(new Restricts("OR"), "or")
            .method(new Joins(), "from", "using", "addFrom")
            .method(new Narrows(), "whereExists", "whereNotExists", "andNot", "andExists", "andNotExists")
            .method(
                    new NoEffect(),
                    "onConflict",
                    "onConflictOnConstraint",
                    "onConstraint",
                    "orderBy",
                    "limit",
                    "returning",
                    "returningResult",
                    "setReturning",
                    "queryTimeout",
                    "poolable",
                    "keepStatement",
                    "attach",
                    "getSQL",
                    "toString")
            .method(new OnExisting(false), "onDuplicateKeyIgnore", "onConflictDoNothing", "doNothing")
            .method(new OnExisting(true), "onDuplicateKeyUpdate", "doUpdate")
            .method(new Executes(Outcome.COUNT), "execute", "executeLarge", "executeAsync")
            .method(new Executes(Outcome.ROWS), "fetch*")
            .parts("org.jooq.Condition", "org.jooq.Field")
            .method(
                    new Returns("org.jooq.Condition"),
                    "in",
                    "notIn",
                    "between",
                    "notBetween",
                    "like*",
                    "notLike*",
                    "contains*",
                    "startsWith*",
                    "endsWith*",
                    "isDistinctFrom",
                    "isNotDistinctFrom",
                    "isTrue",
                    "isFalse",
                    "exists",
                    "andNot",
                    "andExists",
                    "andNotExists")
            .method(new Compares("<"), "lt", "lessThan")
            .method(new Compares("<="), "le", "lessOrEqual")
            .method(new Compares(">"), "gt", "greaterThan")
            .method(new Compares(">="), "ge", "greaterOrEqual")
            .method(new Compares("="), "eq", "equal")
            .method(new Compares("<>"), "ne", "notEqual")
            .method(new Compares("IS TRUE"), "isTrue")
            .method(new Compares("IS FALSE"), "isFalse")
            .method(new TestsMembership("IN"), "in")
            .method(new TestsMembership("NOT IN"), "notIn")
            .method(new Calculates("+"), "plus", "add")
            .method(new Calculates("-"), "minus", "sub", "subtract")
            .method(new Compares("IS NULL"), "isNull")
            .method(new Compares("IS NOT NULL"), "isNotNull")
            .method(new Combines("AND"), "and")
            .method(new Combines("OR"), "or")
            .method(new Negates(), "not")
            .types(
                    "org.jooq.UpdatableRecord",
                    "org.jooq.TableRecord",
                    "org.jooq.impl.UpdatableRecordImpl",
                    "org.jooq.impl.TableRecordImpl",
                    "org.jooq.impl.CustomRecord")
            .method(new WritesOwn(), "store", "insert", "update", "delete", "merge")
            .types("org.jooq.DAO", "org.jooq.impl.DAOImpl")
            .method(new WritesOwn(), "insert", "update", "delete", "deleteById", "merge")
            .method(new Returns(CONTEXT), "ctx")
            .method(new Returns(CONFIGURATION), "configuration")
            .build();

    private Jooq() {}

    /** Whether an import is of jOOQ, or of a class that it generates. */
    public static boolean isImport(String name) {
        return name.startsWith("org.jooq") || isGenerated(name);
    }

    /** Whether a qualified name is that of a generated table or record, or of the class that lists the tables. */
    public static boolean isGenerated(String name) {
        return (name + ".").contains(".tables.") || (name + ".").contains(".Tables.");
    }

    /** Whether a call starts a query. */
    public static boolean selects(String owner, String method) {
        return (owner.equals(DSL) || owner.equals(CONTEXT)) && method.equals("select");
    }

    /** Whether every query of a type is a {@code SELECT}. */
    public static boolean isSelect(String type) {
        return type.matches("org\\.jooq\\.Select(\\w*Step\\d*|Query)?");
    }

    /** Whether a method starts a chain of steps that builds a {@code SELECT}. */
    public static boolean beginsSelect(String owner, String method) {
        return Set.of(CONTEXT, DSL, WITH).contains(owner) && method.startsWith("select");
    }

    /** Whether a method of a {@code SELECT} returns something else, such as its rows. */
    public static boolean endsSelect(String method) {
        return method.matches("(fetch|get|as|field|collect|stream|iterator|spliterator|execute|toString)\\w*");
    }

    /** Whether a method of a query returns its SQL. */
    public static boolean returnsSql(String method) {
        return method.equals("getSQL") || method.equals("toString");
    }

    /** Whether a query of this owner can only be part of another statement, because it has no connection. */
    public static boolean isDetached(String owner) {
        return owner.equals(DSL);
    }

    /** Returns the SQL that a step of a query appends before its arguments; empty for a step that is not modelled. */
    public static Optional<String> clause(String step) {
        return Optional.ofNullable(CLAUSES.get(step));
    }

    /** Returns the operations of a {@code DSLContext} method, for receivers of unknown type. */
    public static List<Operation> onContext(String method) {
        return LIBRARY.operations(CONTEXT, method);
    }
}
