package dev.fencing.runtime.internal.startup;

import dev.fencing.runtime.StartupFinding;
import dev.fencing.runtime.internal.jdbc.Identifier;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds tables whose engine cannot roll back, such as MyISAM. Such a table is a startup finding if Fencing protects it.
 * Any other is logged, since a fenced transaction can write every table.
 */
public final class StorageEngines {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.StartupCheck");

    /**
     * The resource in which the build lists a module's declared tables. Each line begins with kind, schema and table,
     * separated by tabs.
     */
    private static final String TABLE_INDEX = "META-INF/fencing/tables";

    private StorageEngines() {}

    /**
     * Returns a finding for each protected table that cannot roll back. A table is protected if it is in
     * {@code listed}, is declared on the class path, or has guards that this database user can see.
     */
    public static List<StartupFinding> check(Connection connection, String query, List<String> listed)
            throws SQLException {
        Map<String, Set<String>> protectedBySchema = new TreeMap<>();
        String database = Objects.requireNonNullElse(connection.getCatalog(), "");
        protectedBySchema.put(database, new TreeSet<>(String.CASE_INSENSITIVE_ORDER));
        List<String> names =
                new ArrayList<>(listed.stream().map(Identifier::unquoted).toList());
        names.addAll(declared());
        for (String name : names) {
            int dot = name.indexOf('.');
            protectedBySchema
                    .computeIfAbsent(
                            dot > 0 ? name.substring(0, dot) : database,
                            schema -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER))
                    .add(name.substring(dot + 1));
        }
        List<StartupFinding> findings = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Map.Entry<String, Set<String>> schema : protectedBySchema.entrySet()) {
            boolean isCurrent = schema.getKey().equals(database);
            try (PreparedStatement statement = connection.prepareStatement(query)) {
                statement.setString(1, isCurrent ? "" : schema.getKey());
                try (ResultSet rows = statement.executeQuery()) {
                    while (rows.next()) {
                        String table = rows.getString(1);
                        if (schema.getValue().contains(table) || rows.getBoolean(3)) {
                            findings.add(new StartupProblem.NonTransactionalTable(
                                    isCurrent ? table : schema.getKey() + "." + table, rows.getString(2)));
                        } else if (isCurrent) {
                            others.add(table + " (" + rows.getString(2) + ")");
                        }
                    }
                }
            }
        }
        if (!others.isEmpty()) {
            LOGGER.log(
                    Level.WARNING,
                    "These tables cannot roll back, so a stale job's writes to them would persist: "
                            + String.join(", ", others) + ". Convert those that jobs write to InnoDB.");
        }
        return findings;
    }

    private static List<String> declared() {
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader());
        List<String> names = new ArrayList<>();
        try {
            for (URL index : Collections.list(loader.getResources(TABLE_INDEX))) {
                try (InputStream text = index.openStream()) {
                    new String(text.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .map(line -> line.split("\t", -1))
                            .filter(fields -> fields.length > 3)
                            .map(fields -> (fields[0].equals("quoted") && !fields[3].isEmpty() ? fields[3] : fields[1])
                                    + "." + fields[2])
                            .forEach(names::add);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The table index " + TABLE_INDEX + " cannot be read.", e);
        }
        return names;
    }
}
