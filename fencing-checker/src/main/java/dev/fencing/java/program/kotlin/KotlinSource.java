package dev.fencing.java.program.kotlin;

import dev.fencing.java.program.classpath.ClassFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds positions in the text of a Kotlin file. Class files have only lines, and none for most declarations. */
final class KotlinSource {

    private static final Pattern LINE_RANGE =
            Pattern.compile("(?m)^(\\d++)(?:#\\d++)?(?:,\\d++)?:(\\d++)(?:,(\\d++))?$");
    private static final Pattern LINE_START = Pattern.compile("(?:\\A|(?<=\\n))[ \\t]*+");
    private static final Pattern PARAMETER = Pattern.compile("[()]|\"[^\"]*+\"|(?<![@\\w])(\\w++)`?\\s*+:(?!:)");
    private static final Pattern OVERRIDE = Pattern.compile("\\boverride(?:\\s++[a-z]++)*+\\s++\\z");
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*+(?://|/?\\*).*");

    /** The text without its comment lines. */
    private final String text;

    private final int[] lines;
    private final Map<String, Map<Integer, Integer>> callSites = new HashMap<>();

    KotlinSource(String source) {
        this.text = COMMENT.matcher(source)
                .replaceAll(comment -> " ".repeat(comment.group().length()));
        this.lines =
                LINE_START.matcher(source).results().mapToInt(MatchResult::end).toArray();
    }

    boolean mentions(String word) {
        return text.contains(word);
    }

    /** Returns the start of a line's code. The code of an inline function has the position of its call. */
    Optional<Integer> line(ClassFile file, int line) {
        int own =
                callSites.computeIfAbsent(file.name(), name -> callSites(file)).getOrDefault(line, line);
        return own >= 1 && own <= lines.length ? Optional.of(lines[own - 1]) : Optional.empty();
    }

    int type(String name, int from) {
        return find("\\b(?:class|interface|object)\\s++`?" + Pattern.quote(name) + "\\b", from)
                .findFirst()
                .orElse(from);
    }

    int property(String name, int from) {
        return find("\\bva[lr]\\s++`?" + Pattern.quote(name) + "\\b", from)
                .findFirst()
                .orElse(from);
    }

    /** Returns the declarations of the functions with this name. */
    List<Integer> functions(String name, int from) {
        return find("\\bfun\\s[^(\\n]{0,200}?\\b" + Pattern.quote(name) + "`?\\s*+\\(", from)
                .toList();
    }

    /** Whether the function at an offset overrides another, which its class file does not say. */
    boolean overrides(int function) {
        return text.startsWith("fun", function)
                && OVERRIDE.matcher(text)
                        .region(Math.max(0, function - 100), function)
                        .find();
    }

    int endOfLine(int offset) {
        int end = text.indexOf('\n', offset);
        return end < 0 ? text.length() : end;
    }

    /** Returns the names of the parameters of the function that is declared at an offset. */
    List<String> parameterNames(int function) {
        List<String> names = new ArrayList<>();
        Matcher token = PARAMETER.matcher(text).region(function, text.length());
        for (int depth = 0; text.startsWith("fun", function) && token.find(); ) {
            depth += token.group().equals("(") ? 1 : token.group().equals(")") ? -1 : 0;
            if (depth == 1 && token.group(1) != null) {
                names.add(token.group(1));
            } else if (depth == 0) {
                break;
            }
        }
        return names;
    }

    /** Returns the nearest such annotation before a declaration. */
    int annotation(String name, int declaration) {
        int at = text.lastIndexOf("@" + name, declaration);
        return at < 0 || text.substring(at, declaration).matches("(?s).*\\b(?:fun|class|interface|va[lr])\\s.*")
                ? declaration
                : at;
    }

    private Stream<Integer> find(String pattern, int from) {
        return Pattern.compile(pattern)
                .matcher(text)
                .region(from, text.length())
                .results()
                .map(MatchResult::start);
    }

    /** Reads the stratum of the source map that leads from inlined lines to their call sites. */
    private static Map<Integer, Integer> callSites(ClassFile file) {
        String map = file.sourceMap();
        Map<Integer, Integer> sites = new HashMap<>();
        int stratum = map.indexOf("*S KotlinDebug");
        LINE_RANGE.matcher(stratum < 0 ? "" : map.substring(stratum)).results().forEach(range -> {
            int count = range.group(3) == null ? 1 : Math.min(Character.MAX_VALUE, Integer.parseInt(range.group(3)));
            for (int i = 0; i < count; i++) {
                sites.put(Integer.parseInt(range.group(2)) + i, Integer.parseInt(range.group(1)));
            }
        });
        return sites;
    }
}
