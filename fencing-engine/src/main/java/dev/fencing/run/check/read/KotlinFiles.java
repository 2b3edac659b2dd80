package dev.fencing.run.check.read;

import dev.fencing.input.Inputs;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.format.LineComments;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.java.KotlinCompilation;
import dev.fencing.input.java.KotlinCompilation.Decompiled;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.sql.SqlSource;
import dev.fencing.sqlrules.check.UnreadPart;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Kotlin files of a module. Those with current classes join its Java sources. Of the others, only the strings are
 * checked.
 *
 * @param inputs those of the module, in which each such source has its Java text
 * @param decompiled by path
 * @param strings the SQL strings in the decompiled files, with the comments above them
 * @param uncompiled the paths of the files without current classes
 */
public record KotlinFiles(
        Inputs inputs, Map<String, Decompiled> decompiled, List<SqlSource> strings, List<String> uncompiled) {

    public static boolean isKotlin(String path) {
        return path.endsWith(".kt");
    }

    static KotlinFiles of(
            CheckConfig config, Inputs inputs, KotlinCompilation compilation, Predicate<String> isCalledFromJava) {
        Map<String, Decompiled> decompiled = new HashMap<>();
        List<TextFile> sources = new ArrayList<>(inputs.sources());
        Map<String, UnreadPart> unread = new LinkedHashMap<>();
        List<String> uncompiled = new ArrayList<>();
        for (String path :
                inputs.analysed().stream().filter(KotlinFiles::isKotlin).toList()) {
            Path file = ReportPath.resolve(config.root(), path).toAbsolutePath().normalize();
            KotlinCompilation.Result result = compilation.decompile(
                    file,
                    String.valueOf(inputs.texts().get(path)),
                    config.project().classes(),
                    config.project().isCompiled(),
                    isCalledFromJava);
            if (result instanceof Decompiled done) {
                decompiled.put(path, done);
                sources.add(new TextFile(file, path, done.java(), OptionalInt.empty(), StandardCharsets.UTF_8));
            } else if (result instanceof KotlinCompilation.Unreadable not) {
                unread.put(
                        path,
                        part(
                                inputs,
                                path,
                                "Only the SQL strings in this file are checked, and not its classes: " + not.why()
                                        + ".",
                                "Move its tables and writes to another file, or compile a damaged class again."));
            } else {
                uncompiled.add(path);
            }
        }
        if (decompiled.isEmpty() && unread.isEmpty() && uncompiled.isEmpty()) {
            return new KotlinFiles(inputs, Map.of(), List.of(), List.of());
        }
        // One finding is enough for all of them. A run that is given no class folder has only the module's warning.
        if (!uncompiled.isEmpty() && !config.project().classes().isEmpty()) {
            String path = uncompiled.get(0);
            String reason = "The classes of this file"
                    + (uncompiled.size() > 1 ? " and of " + (uncompiled.size() - 1) + " more" : "")
                    + " are missing or older than the source, so only SQL strings are checked.";
            unread.put(path, part(inputs, path, reason, howToCompile(config.frontEnd())));
        }
        List<UnreadPart> parts = Stream.concat(
                        inputs.unread().stream()
                                .filter(part -> part.start() > 0
                                        || !(decompiled.containsKey(part.path()) || unread.containsKey(part.path()))),
                        unread.values().stream())
                .toList();
        Map<Boolean, List<SqlSource>> strings = inputs.lookedUp().stream()
                .collect(Collectors.partitioningBy(each -> decompiled.containsKey(each.path())));
        return new KotlinFiles(
                inputs.withCode(sources, strings.getOrDefault(false, List.of()), parts),
                decompiled,
                strings.getOrDefault(true, List.of()),
                uncompiled);
    }

    public static String howToCompile(FrontEnd frontEnd) {
        return frontEnd.choose(
                "Compile the Kotlin code first, for example with mvn compile before this goal.",
                "Compile the Kotlin code with the plugin org.jetbrains.kotlin.jvm, as part of the main source set.",
                "Compile the Kotlin code, and add its class folder to --class-path.");
    }

    /** Keeps the range and the comments of what the reader has recorded for the file, so that allowances apply. */
    private static UnreadPart part(Inputs inputs, String path, String reason, String remedy) {
        UnreadPart.Kind kind = UnreadPart.Kind.EXECUTED;
        return inputs.unread().stream()
                .filter(each -> each.path().equals(path) && each.start() == 0)
                .findFirst()
                .map(each -> new UnreadPart(kind, path, 0, each.end(), each.content(), each.comments(), reason, remedy))
                .orElseGet(() -> new UnreadPart(kind, path, 0, 0, "", LineComments.header(""), reason, remedy));
    }
}
