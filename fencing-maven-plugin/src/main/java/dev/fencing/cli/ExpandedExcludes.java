package dev.fencing.cli;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * Restores the patterns of {@code --exclude} that Java's launcher has expanded on Windows. Otherwise the option would
 * get only the first file, and the others would become inputs. Quotes do not help, because PowerShell removes them.
 */
final class ExpandedExcludes {

    private static final String OPTION = "--exclude";

    private ExpandedExcludes() {}

    static String[] restore(String[] arguments) {
        return File.separatorChar == '/'
                ? arguments
                : restore(List.of(arguments), System.getProperty("sun.java.command", ""))
                        .toArray(String[]::new);
    }

    /** @param typed the arguments before their expansion. One with a space is in quotes, and so is not expanded. */
    static List<String> restore(List<String> arguments, String typed) {
        List<String> restored = new ArrayList<>(arguments);
        List<String> words = List.of(typed.split(" ", -1));
        for (int i = 1; i < words.size(); i++) {
            String pattern = words.get(i);
            if (words.get(i - 1).equals(OPTION) && (pattern.contains("*") || pattern.contains("?"))) {
                restorePattern(restored, pattern);
            }
        }
        return restored;
    }

    private static void restorePattern(List<String> arguments, String pattern) {
        List<String> expanded = new ArrayList<>(List.of(OPTION));
        expanded.addAll(expand(new File(pattern)));
        int start = Collections.indexOfSubList(arguments, expanded);
        if (start >= 0 && expanded.size() > 1) {
            arguments.subList(start + 1, start + expanded.size()).clear();
            arguments.add(start + 1, pattern);
        }
    }

    /** The launcher expands only the last name of a path. */
    private static List<String> expand(File pattern) {
        String folder = Objects.requireNonNullElse(pattern.getParent(), ".");
        try (DirectoryStream<Path> matches = Files.newDirectoryStream(Path.of(folder), pattern.getName())) {
            List<String> names = new ArrayList<>();
            matches.forEach(each -> names.add(each.normalize().toString()));
            return names;
        } catch (IOException | IllegalArgumentException notExpanded) {
            return List.of();
        }
    }
}
