package dev.fencing.run.check.find;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CallPaths.Place;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.java.KotlinCompilation.Decompiled;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Moves what the analysis has found in decompiled code to the Kotlin files. */
public final class KotlinFindings {

    private static final Pattern WORDS = Pattern.compile("\"?(\\w++ [\\w. ]{4,40})");
    private static final Pattern NEXT_DECLARATION = Pattern.compile("\\n.*\\b(?:fun|const)\\s");

    private record File(String kotlin, Decompiled code) {}

    private final Map<String, File> files = new HashMap<>();

    public KotlinFindings(Program program) {
        for (LoadedModule module : program.read()) {
            module.inputs()
                    .sources()
                    .forEach(source -> Optional.ofNullable(
                                    module.kotlin().decompiled().get(source.path()))
                            .ifPresent(code -> files.put(
                                    program.path(module, source),
                                    new File(module.text(source).toString(), code))));
        }
    }

    CheckResult moved(CheckResult result) {
        if (files.isEmpty()) {
            return result;
        }
        // Kotlin copies the code of inline functions, default arguments and finally blocks.
        Map<Finding, Finding> findings = result.findings().stream()
                .map(this::moved)
                .collect(Collectors.toMap(each -> each, each -> each, KotlinFindings::merged, LinkedHashMap::new));
        List<WriteSite> sites = result.sites().stream()
                .map(site -> new WriteSite(
                        site.table(),
                        site.kind(),
                        site.path(),
                        start(site.path(), site.start()),
                        site.status(),
                        site.note(),
                        site.indirection(),
                        site.passesGuards(),
                        site.cover(),
                        site.effect()))
                .toList();
        return new CheckResult(List.copyOf(findings.values()), sites);
    }

    ReportedEntryPoint moved(ReportedEntryPoint entry) {
        return new ReportedEntryPoint(
                entry.table(),
                entry.name(),
                entry.kind(),
                entry.status(),
                entry.path(),
                start(entry.path(), entry.start()),
                entry.isRequest());
    }

    private static Finding merged(Finding one, Finding other) {
        return one.evidence()
                .paths()
                .flatMap(paths -> other.evidence().paths().map(paths::and))
                .map(one::along)
                .orElse(one);
    }

    private Finding moved(Finding found) {
        Finding finding =
                found.evidence().paths().map(this::moved).map(found::along).orElse(found);
        File file = files.get(finding.path());
        if (file == null) {
            return finding;
        }
        int start = start(finding.path(), finding.start());
        int end = file.kotlin().indexOf('\n', start);
        return finding.at(start, end < 0 ? file.kotlin().length() : end).withoutEdits();
    }

    private CallPaths moved(CallPaths paths) {
        List<CallPaths.Entry> entries = paths.entries().stream()
                .map(each -> new CallPaths.Entry(
                        each.origin(),
                        each.table(),
                        moved(each.calls()),
                        moved(each.others()),
                        each.jobs(),
                        each.uncalled()))
                .toList();
        List<CallPaths.Write> writes = paths.writes().stream()
                .map(each -> new CallPaths.Write(
                        each.table(),
                        moved(each.write()),
                        each.sql(),
                        moved(each.calls()),
                        moved(each.others()),
                        each.indirection()))
                .toList();
        return new CallPaths(entries, writes);
    }

    private List<Place> moved(List<Place> places) {
        return places.stream().map(this::moved).toList();
    }

    private Place moved(Place place) {
        File file = files.get(place.at().path());
        return file == null ? place : new Place(place.type(), place.member(), file.kotlin(), moved(place.at()));
    }

    /**
     * Class files tell only the line on which an expression begins, so the words of a string are searched from there.
     */
    public int start(String path, int offset) {
        File file = files.get(path);
        if (file == null) {
            return offset;
        }
        int line = file.code().positions().applyAsInt(offset);
        String java = file.code().java();
        Matcher words = WORDS.matcher(java).region(Math.min(offset, java.length()), java.length());
        if (!words.lookingAt() || !isInString(java, words.start(1))) {
            return line;
        }
        String text = file.kotlin();
        String wanted = words.group(1).strip();
        return Stream.of(text.indexOf(wanted, line), text.lastIndexOf(wanted, line))
                // The same words in another declaration belong to another string.
                .filter(found -> found >= 0
                        && !NEXT_DECLARATION.matcher(lines(text, found, line)).find())
                .min(Comparator.comparingLong(
                        found -> lines(text, found, line).lines().count()))
                .orElse(line);
    }

    /** Returns the text from the earlier of two offsets to the end of the later one's line. */
    private static String lines(String text, int one, int other) {
        int end = text.indexOf('\n', Math.max(one, other));
        return text.substring(Math.min(one, other), end < 0 ? text.length() : end);
    }

    private static boolean isInString(String java, int offset) {
        return java.substring(java.lastIndexOf('\n', offset) + 1, offset)
                                .replaceAll("\\\\.", "")
                                .chars()
                                .filter(c -> c == '"')
                                .count()
                        % 2
                == 1;
    }
}
