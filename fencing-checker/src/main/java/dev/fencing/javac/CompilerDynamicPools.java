package dev.fencing.javac;

import dev.fencing.javac.CompilerNaming.SettingsFile;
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

    /** Returns the names of the primary pool, or nothing if the library dynamic-datasource has no settings at all. */
    static Optional<List<String>> primary(List<SettingsFile> settings) {
        List<String> texts = settings.stream()
                .map(SettingsFile::text)
                .filter(ANY_SETTING.asPredicate())
                .toList();
        return texts.isEmpty()
                ? Optional.empty()
                : Optional.of(texts.stream()
                        .flatMap(text -> PRIMARY.matcher(text).results())
                        .map(found -> found.group(1))
                        .toList());
    }
}
