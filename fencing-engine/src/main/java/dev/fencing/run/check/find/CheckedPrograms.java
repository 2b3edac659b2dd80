package dev.fencing.run.check.find;

import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.run.config.Progress;
import dev.fencing.sqlrules.context.ProtocolCollector;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the programs of a build. Those that use the claim tables of one database share their protocols. */
public final class CheckedPrograms {

    /** A finished check, and the protocols that it shares with other programs. */
    public record Done(
            ProgramCheck check, Map<LoadedModule, ProgramCheck.Found> found, Optional<ProtocolCollector> shared) {}

    private final Build build;
    private final LocalDate today;
    private final Progress progress;
    private final SharedWork work = new SharedWork();
    private final Map<String, Optional<ProtocolCollector>> byGroup = new HashMap<>();

    /** The checks that have collected a protocol, if a second pass would give the same result. */
    private final Map<Program, Done> finished = new HashMap<>();

    public CheckedPrograms(Build build, LocalDate today, Progress progress) {
        this.build = build;
        this.today = today;
        this.progress = progress;
    }

    /** Checks a program. Call it once for each. */
    public Done of(Program program) {
        Optional<ProtocolCollector> shared =
                program.servesTests() ? Optional.empty() : byGroup.computeIfAbsent(program.tableGroup(), this::collect);
        Done done = finished.remove(program);
        return done != null ? done : run(program, shared);
    }

    private Done run(Program program, Optional<ProtocolCollector> shared) {
        ProgramCheck check = new ProgramCheck(build, program, today, progress, work);
        return new Done(check, check.run(shared), shared);
    }

    /** If several programs use the claim tables of one database, collects the statements of them all. */
    private Optional<ProtocolCollector> collect(String group) {
        List<Program> programs = build.programs().stream()
                .filter(each -> each.tableGroup().equals(group) && !each.servesTests())
                .filter(each -> each.judged().stream()
                        .anyMatch(module -> !module.inputs().analysed().isEmpty()))
                .filter(each -> !build.declarations(each).claims().isEmpty())
                .toList();
        if (programs.size() < 2) {
            return Optional.empty();
        }
        ProtocolCollector protocols = new ProtocolCollector(build.declarations(programs.get(0)), false);
        Done largest = run(programs.get(0), Optional.of(protocols));
        // Only one is kept open, so that the memory does not grow with the number of programs.
        for (Program program : programs.subList(1, programs.size())) {
            run(program, Optional.of(protocols));
            program.close();
        }
        if (!protocols.settle()) {
            finished.put(programs.get(0), largest);
        }
        return Optional.of(protocols);
    }
}
