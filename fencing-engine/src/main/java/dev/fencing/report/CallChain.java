package dev.fencing.report;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.Interleaving;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A whole chain of calls from an entry point to a write, or an order of statements, as report files show it. */
record CallChain(List<Call> calls, boolean isOrder) {

    /** GitHub rejects a result whose chains are too long in all. The list of entry points has every one. */
    private static final int MAX_CHAINS = 30;

    /** A call, or the write at the end. Its path is empty if it is in compiled code. */
    record Call(String member, String path, int line) {

        String position() {
            return path.isEmpty() ? "" : Printable.clean(path) + ":" + line;
        }
    }

    /**
     * Returns a chain to each write of a finding, and then one from each other entry point.
     *
     * @param paths converts the module's paths to those of the build
     * @param lines the lines of the files so far, by path
     */
    static List<CallChain> of(CallPaths found, UnaryOperator<String> paths, Map<String, Lines> lines) {
        Stream<List<CallPaths.Place>> toWrites = found.writes().stream()
                .flatMap(write -> found.entries().stream()
                        .filter(entry -> meet(entry, write))
                        .limit(1)
                        .map(entry -> CallPaths.chain(entry, write)));
        Stream<List<CallPaths.Place>> fromEntries = found.entries().stream()
                .flatMap(entry -> found.writes().stream()
                        .filter(write -> meet(entry, write))
                        .limit(1)
                        .map(write -> CallPaths.chain(entry, write)));
        return Stream.concat(toWrites, fromEntries)
                .map(chain -> new CallChain(
                        chain.stream().map(place -> call(place, paths, lines)).toList(), false))
                .distinct()
                .limit(Math.max(MAX_CHAINS, found.writes().size()))
                .toList();
    }

    /** Returns the steps of an order of statements, which reports show like calls. */
    static CallChain of(Interleaving order, UnaryOperator<String> paths) {
        return new CallChain(
                order.steps().stream()
                        .map(step -> new Call(
                                Printable.clean(step.what()),
                                step.line() == 0 ? "" : paths.apply(step.path()),
                                step.line()))
                        .toList(),
                true);
    }

    String summary() {
        if (isOrder) {
            return "The shortest order that shows it";
        }
        return calls.get(0).member()
                + (calls.size() > 1 ? " to " + calls.get(calls.size() - 1).member() : "");
    }

    private static boolean meet(CallPaths.Entry entry, CallPaths.Write write) {
        return entry.table().equals(write.table());
    }

    private static Call call(CallPaths.Place place, UnaryOperator<String> paths, Map<String, Lines> lines) {
        String member = Printable.clean(place.member());
        String path = place.at().path();
        return place.isCompiled()
                ? new Call(member, "", 0)
                : new Call(
                        member,
                        paths.apply(path),
                        lines.computeIfAbsent(path, key -> Lines.of(place.text()))
                                .line(place.at().start()));
    }
}
