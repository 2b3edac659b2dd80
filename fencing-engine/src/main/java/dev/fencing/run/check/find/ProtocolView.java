package dev.fencing.run.check.find;

import dev.fencing.input.format.TextFile;
import dev.fencing.report.Lines;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the protocols of claim tables need to know about the files of a build. */
public final class ProtocolView {

    private final Program program;
    private final List<LoadedModule> group;
    private final Map<String, Lines> lines = new HashMap<>();
    private @Nullable KotlinFindings kotlin;

    /** @param group the modules that use the program's database */
    public ProtocolView(Program program, List<LoadedModule> group) {
        this.program = program;
        this.group = group;
    }

    /** Returns the line of an offset that the analysis has seen. */
    public int line(String path, int offset) {
        if (kotlin == null) {
            kotlin = new KotlinFindings(program);
        }
        return lines.computeIfAbsent(path, key -> Lines.of(text(path))).line(kotlin.start(path, offset));
    }

    private String text(String path) {
        for (LoadedModule module : program.read()) {
            String text = module.inputs().texts().get(path);
            if (text != null) {
                return text;
            }
            for (TextFile source : module.inputs().sources()) {
                if (program.path(module, source).equals(path)) {
                    return module.text(source);
                }
            }
        }
        return "";
    }

    /** Returns a file whose statements no check of the build sees: it is unread, excluded or in a skipped module. */
    Optional<String> unreadFile() {
        return group.stream()
                .flatMap(module -> module.module().isJudged()
                        ? Stream.concat(
                                module.inputs().unread().stream().map(part -> part.path()),
                                module.overrides().excludedPaths().stream())
                        : Stream.concat(module.sourcePaths().stream(), module.inputs().texts().keySet().stream()))
                .min(Comparator.naturalOrder());
    }
}
