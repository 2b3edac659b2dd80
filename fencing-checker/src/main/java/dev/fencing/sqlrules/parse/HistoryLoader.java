package dev.fencing.sqlrules.parse;

import dev.fencing.finding.Migration;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.schema.ForeignKey;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.schema.StoredDefinition;
import dev.fencing.sql.schema.ViewQuery;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Parses the migrations that can affect a declared table, and skips the others.
 *
 * <p>A script can matter without naming a declared table: it may drop a trigger on such a table, or write to it through
 * a view. So each parsed script adds the names of the related views, triggers and tables to the search, which repeats
 * until it finds no new name.
 */
public final class HistoryLoader {

    /**
     * The maximum number of searches through the migrations. The last one parses every remaining script, so nothing is
     * missed. Real migrations need far fewer.
     */
    private static final int MAX_ROUNDS = 12;

    private final Set<String> names;
    private final List<List<Optional<ParsedScript>>> scripts = new ArrayList<>();
    private final List<Migration> migrations;

    private HistoryLoader(List<Migration> migrations, Set<String> names) {
        this.migrations = migrations;
        this.names = new HashSet<>(names);
        for (Migration migration : migrations) {
            List<Optional<ParsedScript>> unloaded = new ArrayList<>();
            migration.texts().forEach(text -> unloaded.add(Optional.empty()));
            scripts.add(unloaded);
        }
    }

    /**
     * Returns the relevant scripts in execution order.
     *
     * @param names the names of the declared tables and of their known views and synonyms
     */
    public static List<ParsedScript> load(List<Migration> migrations, Set<String> names) {
        HistoryLoader loader = new HistoryLoader(migrations, names);
        boolean found = true;
        for (int round = 0; found && round < MAX_ROUNDS; round++) {
            found = loader.loadRound(round == MAX_ROUNDS - 1);
        }
        return loader.scripts.stream()
                .flatMap(List::stream)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Parses the scripts that mention a known name, and returns whether that added new names. */
    private boolean loadRound(boolean everything) {
        int before = names.size();
        TableNamePrefilter prefilter = TableNamePrefilter.forNames(names);
        for (int i = 0; i < scripts.size(); i++) {
            List<Optional<ParsedScript>> texts = scripts.get(i);
            for (int j = 0; j < texts.size(); j++) {
                SqlSource source = migrations.get(i).texts().get(j);
                if (texts.get(j).isEmpty()
                        && (everything || prefilter.mayBeRelevant(source.text().text()))) {
                    ParsedScript script = ParsedScript.of(source, i);
                    texts.set(j, Optional.of(script));
                    script.schemaSteps().forEach(this::addNames);
                }
            }
        }
        return names.size() > before;
    }

    private void addNames(ParsedScript.Step step) {
        for (SchemaChange change : step.changes()) {
            if (change instanceof SchemaChange.RenameTable rename) {
                link(rename.from(), rename.to());
                link(rename.to(), rename.from());
            } else if (change instanceof SchemaChange.CreateView create) {
                for (ViewQuery branch : create.branches()) {
                    branch.from().forEach(from -> link(from.table(), create.view()));
                }
            } else if (change instanceof SchemaChange.CreateSynonym create) {
                link(create.of(), create.synonym());
            } else if (change instanceof SchemaChange.AttachChild attach) {
                link(attach.parent(), attach.child());
                link(attach.child(), attach.parent());
            } else if (change instanceof SchemaChange.CreateTable create) {
                create.parents().forEach(parent -> {
                    link(parent, create.table());
                    link(create.table(), parent);
                });
                create.copied().forEach(source -> link(create.table(), source));
                create.foreignKeys().forEach(this::addNames);
            } else if (change instanceof SchemaChange.AddForeignKey add) {
                addNames(add.foreignKey());
            } else if (change instanceof SchemaChange.Define define) {
                addNames(define.definition(), step);
            }
        }
    }

    private void addNames(ForeignKey key) {
        link(key.child(), key.parent());
    }

    private void addNames(StoredDefinition definition, ParsedScript.Step step) {
        boolean calls =
                definition.calls().map(TableName::name).filter(names::contains).isPresent();
        if (calls || !step.writes().isEmpty()) {
            names.add(definition.name().name());
            definition.on().map(TableName::name).ifPresent(names::add);
            definition.calls().map(TableName::name).ifPresent(names::add);
        }
    }

    private void link(TableName from, TableName to) {
        if (names.contains(from.name())) {
            names.add(to.name());
        }
    }
}
