package dev.fencing.input.names;

import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.liquibase.ObjectQuoting;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.ForeignKey;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.tables.Identifier;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.parse.HistoryLoader;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Follows the exact names of tables through one history. The schema of the checks cannot tell them: it ignores case,
 * and takes an unqualified name for a table of every schema.
 */
final class CreatedNames {

    /** Matches a statement that changes the schema of unqualified names. */
    private static final Pattern CURRENT_SCHEMA = Pattern.compile(
            "(?i)(?:USE\\s++|SET\\s++(?:(?:SESSION|LOCAL)\\s++)?(?:search_path\\s*+(?:TO\\b|=)|SCHEMA\\b)\\s*+)"
                    + "(\"[^\"]++\"|`[^`]++`|'[^']++'|[^\\s,;]++)");

    /** Matches MySQL's {@code USE} between two statements, where it counts as a command of the client. */
    private static final Pattern USE =
            Pattern.compile("(?s)/\\*.*?\\*/|(?:--|#)[^\\n]*+|\\b(?i:USE)\\s++(`[^`]++`|[^\\s;]++)");

    private static final Pattern WITH_PLACEHOLDER = Pattern.compile("(?:[\\w-]*+\\$\\{[\\w.-]++})++[\\w-]*+");

    private static final String FLYWAY_DEFAULT = "${flyway:defaultSchema}";

    /** A table, and the file that gave it its name. */
    record Created(RealName name, String path) {

        /** Returns its schema in lower case, unless that is only known at run time. */
        Optional<String> schema() {
            return name.qualified()
                    .schema()
                    .filter(each -> !RealName.isPlaceholder(each))
                    .map(Identifier::lowerCase);
        }
    }

    private final String dialect;
    private final NameSettings settings;
    private final List<Created> tables = new ArrayList<>();
    private Optional<Identifier> currentSchema = Optional.empty();

    private CreatedNames(String dialect, NameSettings settings) {
        this.dialect = dialect;
        this.settings = settings;
    }

    /** Returns the tables with these lower-case names that exist after a history. */
    static List<Created> after(List<MigrationStep> history, Set<String> names, String dialect, NameSettings settings) {
        CreatedNames created = new CreatedNames(dialect, settings);
        int migration = -1;
        for (ParsedScript script : HistoryLoader.load(
                history.stream().map(MigrationStep::migration).toList(), names)) {
            if (script.migration() != migration) {
                migration = script.migration();
                created.currentSchema = Optional.empty();
            }
            created.read(script, history.get(migration));
        }
        return created.tables.stream()
                .filter(table -> names.contains(table.name().table().lowerCase()))
                .toList();
    }

    /** Whether a history refers to a table by a foreign key or adds a column to it, and then leaves it its name. */
    static boolean reliesOn(List<MigrationStep> history, String table) {
        boolean exists = false;
        for (ParsedScript script : HistoryLoader.load(
                history.stream().map(MigrationStep::migration).toList(), Set.of(table))) {
            for (ParsedScript.Step step : script.schemaSteps()) {
                for (SchemaChange change : step.changes()) {
                    boolean removes = (change instanceof SchemaChange.DropTable drop
                                    && drop.table().name().equals(table))
                            || (change instanceof SchemaChange.RenameTable rename
                                    && rename.from().name().equals(table));
                    exists = !removes
                            && (exists || required(change).map(TableName::name).anyMatch(table::equals));
                }
            }
        }
        return exists;
    }

    private static Stream<TableName> required(SchemaChange change) {
        if (change instanceof SchemaChange.CreateTable create) {
            return create.foreignKeys().stream().map(ForeignKey::parent);
        } else if (change instanceof SchemaChange.AddForeignKey add) {
            return Stream.of(add.foreignKey().parent());
        }
        return change instanceof SchemaChange.AddColumn add ? Stream.of(add.table()) : Stream.empty();
    }

    private void read(ParsedScript script, MigrationStep migration) {
        int next = 0;
        for (ParsedScript.Step step : script.schemaSteps()) {
            for (; next <= step.index(); next++) {
                Tokens statement = script.statements().get(next).tokens();
                int gap = next == 0
                        ? 0
                        : script.statements().get(next - 1).tokens().end();
                USE.matcher(script.text().text())
                        .region(Math.min(gap, statement.start()), statement.start())
                        .results()
                        .filter(use -> use.group(1) != null
                                && script.dialect().clientCommands() != Dialect.ClientCommands.SQLCMD)
                        .forEach(use -> switchSchema(use.group(1)));
                Matcher set =
                        CURRENT_SCHEMA.matcher(statement.text().text()).region(statement.start(), statement.end());
                if (set.lookingAt()) {
                    switchSchema(set.group(1));
                }
            }
            step.changes().forEach(change -> apply(change, script.path(), migration));
        }
    }

    private void switchSchema(String written) {
        currentSchema = Optional.of(Identifier.parse(written.replace('\'', '"')))
                .filter(name -> !Set.of("default", "$user").contains(name.lowerCase()));
    }

    private void apply(SchemaChange change, String path, MigrationStep migration) {
        Tokens at = change.at();
        if (change instanceof SchemaChange.CreateTable create) {
            RealName name = written(at, create.table(), false, migration, path);
            if (tables.stream().noneMatch(table -> isSame(table.name(), name))) {
                tables.add(new Created(name, path));
            }
        } else if (change instanceof SchemaChange.DropTable drop) {
            existing(written(at, drop.table(), false, migration, path)).ifPresent(tables::remove);
        } else if (change instanceof SchemaChange.RenameTable rename) {
            existing(written(at, rename.from(), false, migration, path)).ifPresent(old -> {
                RealName to = written(at, rename.to(), true, migration, path);
                Optional<Identifier> schema =
                        rename.to().schema().equals(rename.from().schema())
                                ? old.name().schema()
                                : rename.to().schema().map(each -> identifier(at, each, last(at, each)));
                tables.remove(old);
                tables.add(new Created(
                        new RealName(
                                dialect,
                                schema,
                                to.table(),
                                schema.equals(old.name().schema()) ? old.name().defaultSchema() : Optional.empty()),
                        path));
            });
        }
    }

    /** Returns the table of this name or else, if a schema is not known, one that may have it. */
    private Optional<Created> existing(RealName name) {
        Optional<String> schema = new Created(name, "").schema();
        return tables.stream()
                .filter(table -> isSame(table.name(), name))
                .findFirst()
                .or(() -> tables.stream()
                        .filter(table -> table.name()
                                .table()
                                .lowerCase()
                                .equals(name.table().lowerCase()))
                        .filter(table -> schema.isEmpty() || table.schema().isEmpty() || schema.equals(table.schema()))
                        .findFirst());
    }

    /** Whether two names are certainly those of one table. Every database but PostgreSQL is taken to ignore case. */
    private boolean isSame(RealName one, RealName other) {
        return stored(one.table()).equals(stored(other.table()))
                && one.qualified()
                        .schema()
                        .map(this::stored)
                        .equals(other.qualified().schema().map(this::stored));
    }

    private String stored(Identifier name) {
        return dialect.equals("postgresql") ? name.onPostgreSql() : name.lowerCase();
    }

    /** Returns the spelling of the first or the last mention of a table in a statement. */
    private RealName written(Tokens at, TableName table, boolean lastMention, MigrationStep migration, String path) {
        int index = lastMention ? last(at, table.name()) : first(at, table.name());
        Optional<Identifier> qualifier = index >= 2 && at.is(index - 1, ".")
                ? Optional.of(qualifier(at, index - 2))
                : table.schema().map(schema -> new Identifier(schema, false));
        boolean generated = ObjectQuoting.in(at.text()).isPresent();
        boolean liquibase = migration.isChangeSet();
        Optional<Identifier> toolSchema = migration.name().isEmpty()
                ? Optional.empty()
                : (liquibase ? settings.liquibaseSchema() : settings.flywaySchema())
                        .map(schema -> new Identifier(schema, !liquibase || needsQuotes(schema)));
        Optional<Identifier> schema = qualifier
                .or(() -> currentSchema)
                .filter(each -> !each.text().equals(FLYWAY_DEFAULT))
                // Liquibase puts its default schema into the SQL that it generates, but not into SQL that it is given.
                .or(() -> generated ? toolSchema : Optional.empty())
                // On H2, Liquibase turns the name of a schema into upper case, even if it quotes it.
                .map(each -> generated && dialect.equals("h2")
                        ? new Identifier(each.text().toUpperCase(Locale.ROOT), each.quoted())
                        : each);
        Optional<Identifier> placeholder = index >= 2 && at.is(index - 1, ".") && !liquibase
                ? placeholder(at, index - 2, path)
                        .filter(any -> schema.filter(value -> !RealName.isPlaceholder(value))
                                .isPresent())
                : Optional.empty();
        if (placeholder.or(() -> schema).filter(RealName::isPlaceholder).isPresent()) {
            return new RealName(
                    dialect,
                    placeholder.or(() -> schema),
                    identifier(at, table.name(), index),
                    schema.filter(value -> !RealName.isPlaceholder(value)));
        }
        return new RealName(
                dialect,
                schema,
                identifier(at, table.name(), index),
                toolSchema.or(() -> settings.applicationSchema().map(each -> new Identifier(each, needsQuotes(each)))));
    }

    /** Returns a qualifier as the file has it, if that is a placeholder. A deployment may give it another value. */
    private Optional<Identifier> placeholder(Tokens at, int qualifier, String path) {
        int from = at.text().sourceOffset(at.get(qualifier).start());
        int to = at.text().sourceOffset(at.get(qualifier + 1).start());
        return Optional.ofNullable(settings.originals().get(path))
                .filter(text -> from < to && to <= text.length())
                .map(text -> Identifier.parse(text.substring(from, to)))
                .filter(name -> WITH_PLACEHOLDER.matcher(name.text()).matches());
    }

    private boolean needsQuotes(String schema) {
        return !schema.matches("\\w+") || ObjectQuoting.LEGACY.quotes(schema, dialect);
    }

    /** A qualifier may consist of several adjacent tokens, as in <code>app_${tenant}</code>. */
    private Identifier qualifier(Tokens at, int last) {
        int first = last;
        while (first > 0 && at.get(first - 1).end() == at.get(first).start() && !at.is(first - 1, ".")) {
            first--;
        }
        String text = at.part(first, last + 1).asWritten();
        return text.contains("${")
                ? Identifier.parse(text)
                : identifier(at, at.get(last).value(), last);
    }

    private Identifier identifier(Tokens at, String name, int index) {
        if (index < 0) {
            return new Identifier(name, false);
        }
        Token token = at.get(index);
        // H2 accepts MySQL's backticks, and treats the name as if it had none.
        boolean ignored = dialect.equals("h2") && at.text().text().charAt(token.start()) == '`';
        return new Identifier(
                token.value(),
                (token.kind() != TokenKind.WORD && !ignored)
                        || ObjectQuoting.in(at.text())
                                .filter(quoting -> quoting.quotes(token.value(), dialect))
                                .isPresent());
    }

    private static int first(Tokens at, String name) {
        for (int i = 1; i < at.size(); i++) {
            if (at.get(i).lowerCase().equals(name) && !at.is(i + 1, ".")) {
                return i;
            }
        }
        return -1;
    }

    private static int last(Tokens at, String name) {
        for (int i = at.size() - 1; i > 0; i--) {
            if (at.get(i).lowerCase().equals(name)) {
                return i;
            }
        }
        return -1;
    }
}
