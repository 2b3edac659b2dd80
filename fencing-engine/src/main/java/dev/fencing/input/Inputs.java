package dev.fencing.input;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.input.names.NameSettings;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The contents of all files that were read for one run of the check, grouped by how their SQL is executed.
 *
 * @param histories sequences of migrations, each in execution order
 * @param scripts SQL outside migrations, whose execution order is unknown
 * @param statements the statements of MyBatis mappers and ORM mapping files
 * @param entityWrites the JPQL and HQL writes of ORM mapping files
 * @param lookedUp statements in files such as {@code .properties}, and in the strings of non-Java JVM code
 * @param mapped the classes that ORM mapping files map
 * @param mappers the paths of the parsed MyBatis mappers and ORM mapping files
 * @param sources Java files
 * @param analysed the paths of the analysed files
 * @param excluded the files and parts that were skipped on purpose, each with the reason
 * @param unread the files and parts that could not be analysed
 * @param texts the text of each loaded file by its path
 * @param settingsFiles the paths of the files that may hold secrets
 * @param tools where the Flyway and Liquibase migrations are kept
 * @param names the settings that decide the real names of tables
 */
public record Inputs(
        List<List<MigrationStep>> histories,
        List<SqlSource> scripts,
        List<MapperStatement> statements,
        List<SqlSource> entityWrites,
        List<SqlSource> lookedUp,
        List<MappedClass> mapped,
        List<String> mappers,
        List<TextFile> sources,
        List<String> analysed,
        Map<String, InputLedger.Exclusion> excluded,
        List<UnreadPart> unread,
        Map<String, String> texts,
        Set<String> settingsFiles,
        MigrationTools tools,
        NameSettings names) {

    public Inputs {
        histories = histories.stream().map(List::copyOf).toList();
        scripts = List.copyOf(scripts);
        statements = List.copyOf(statements);
        entityWrites = List.copyOf(entityWrites);
        lookedUp = List.copyOf(lookedUp);
        mapped = List.copyOf(mapped);
        mappers = List.copyOf(mappers);
        sources = List.copyOf(sources);
        analysed = List.copyOf(analysed);
        excluded = Map.copyOf(excluded);
        unread = List.copyOf(unread);
        texts = Map.copyOf(texts);
        settingsFiles = Set.copyOf(settingsFiles);
    }

    /** Returns Flyway's undo migrations and Liquibase's rollbacks. */
    public List<SqlSource> undoing() {
        return histories.stream()
                .flatMap(List::stream)
                .flatMap(step -> step.undoing().stream())
                .distinct()
                .toList();
    }

    /** Returns the scripts, and then the SQL of the migrations. */
    public Stream<SqlSource> sql() {
        return Stream.concat(scripts.stream(), MigrationStep.textsOf(histories));
    }

    /** Returns a copy with other sources, and with what then remains to be looked up or is unread. */
    public Inputs withCode(List<TextFile> code, List<SqlSource> strings, List<UnreadPart> parts) {
        return with(scripts, code, strings, parts);
    }

    /** Returns a copy whose {@link #scripts()} omit those from the files with these paths. */
    public Inputs withoutScripts(Set<String> paths) {
        List<SqlSource> kept = scripts.stream()
                .filter(script -> !paths.contains(script.path()))
                .toList();
        return with(kept, sources, lookedUp, unread);
    }

    private Inputs with(
            List<SqlSource> keptScripts, List<TextFile> code, List<SqlSource> strings, List<UnreadPart> parts) {
        return new Inputs(
                histories,
                keptScripts,
                statements,
                entityWrites,
                strings,
                mapped,
                mappers,
                code,
                analysed,
                excluded,
                parts,
                texts,
                settingsFiles,
                tools,
                names);
    }
}
