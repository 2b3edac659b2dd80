package dev.fencing.javac;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads {@code spring.datasource.dynamic.primary} from the resources beside the compiler's output. */
final class CompilerDynamicPools {

    private static final Pattern ANY_SETTING = Pattern.compile(
            "(?m)^[ \\t]*+(?:spring\\.)?(?:datasource\\.)?dynamic(?:\\.primary|\\.datasource|:[ \\t]*+(?:#.*)?$)");
    private static final Pattern PRIMARY = Pattern.compile(
            "(?m)^[ \\t]*+(?:spring\\.)?(?:datasource\\.)?(?:dynamic\\.)?primary[ \\t]*+[:=][ \\t\"']*+(?:\\$\\{[\\w.-]++:)?([\\w.$-]++)");

    private CompilerDynamicPools() {}

    /** Returns the names that are given, or nothing if that library has no settings. */
    static Optional<List<String>> primary(SearchPaths paths) throws IOException {
        List<String> texts = new ArrayList<>();
        for (Path file : CompilerNaming.settings(paths)) {
            texts.add(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
        texts.removeIf(ANY_SETTING.asPredicate().negate());
        return texts.isEmpty()
                ? Optional.empty()
                : Optional.of(texts.stream()
                        .flatMap(text -> PRIMARY.matcher(text).results())
                        .map(found -> found.group(1))
                        .toList());
    }
}
