package dev.fencing.java.program.kotlin;

import dev.fencing.java.libraries.KotlinLibrary;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects the statements and jumps of a body, and nests them as blocks, loops and {@code try} statements. Kotlin emits
 * code in the order of the source, so each of these is a range of offsets.
 */
final class BlockBuilder {

    /** A jump, which is unconditional if the condition is empty. */
    record Jump(String condition, String negation, int target) {}

    /** A statement, or the value that it assigns to a variable of this body. */
    private record Line(String position, String variable, String text) {}

    private record Step(List<Line> lines, List<Jump> jumps) {}

    /** One instruction, or a loop or {@code try} statement, with the targets of its forward jumps. */
    private record Part(
            int start, int end, List<MethodInstructions.Handler> handlers, boolean isLoop, TreeSet<Integer> targets) {}

    private static final Line OPEN = new Line("", "", "{");
    private static final Line CLOSE = new Line("", "", "}");

    private final DecompilationUnit unit;
    private final MethodInstructions code;
    private final NavigableMap<Integer, Step> steps = new TreeMap<>();
    private final List<Line> first = new ArrayList<>();
    private final List<Line> last = new ArrayList<>();
    private final Map<String, String> types = new LinkedHashMap<>();
    private final Map<Integer, Integer> lastBackEdges = new HashMap<>();
    private final Map<Integer, String> caught = new HashMap<>();
    private final Set<MethodInstructions.Handler> open = new HashSet<>();
    private final Map<Integer, String> exits = new HashMap<>();
    private final Map<Integer, String> loops = new HashMap<>();
    private final Set<String> usedLabels = new HashSet<>();

    BlockBuilder(DecompilationUnit unit, MethodInstructions code) {
        this.unit = unit;
        this.code = code;
        code.instructions().keySet().forEach(at -> steps.put(at, new Step(new ArrayList<>(), new ArrayList<>())));
        open.addAll(code.handlers());
    }

    void add(int offset, String position, String statement) {
        step(offset).lines().add(new Line(position, "", statement));
    }

    /** Returns the mark of a new variable. */
    String declare(String name, String type) {
        String variable = unit.newName(name);
        types.put(variable, type);
        return TextMarks.variable(variable);
    }

    /** Lets a variable hold objects of any class. */
    void widen(String variable) {
        types.put(variable.substring(1, variable.length() - 1), "Object");
    }

    void assign(int offset, String position, String variable, String value) {
        step(offset).lines().add(new Line(position, variable.substring(1, variable.length() - 1), value));
    }

    void assignFirst(String variable, String value) {
        first.add(new Line("", variable.substring(1, variable.length() - 1), value));
    }

    void addLast(String statement) {
        last.add(text(statement));
    }

    boolean isEmpty() {
        return first.isEmpty()
                && steps.values().stream()
                        .allMatch(step -> step.lines().isEmpty() && step.jumps().isEmpty());
    }

    void jump(int offset, Jump jump) {
        step(offset).jumps().add(jump);
        if (jump.target() <= offset) {
            lastBackEdges.merge(jump.target(), offset, Math::max);
        }
    }

    /** Returns the mark of the exception in a handler. */
    String caughtAt(int handler) {
        return TextMarks.variable(caught.computeIfAbsent(handler, key -> unit.newName("e")));
    }

    /** Returns the Java source. */
    String source() {
        return declared(Stream.of(first, range(0, code.next(steps.lastKey())), last)
                .flatMap(List::stream)
                .toList());
    }

    private Step step(int offset) {
        return Objects.requireNonNull(steps.get(offset));
    }

    private List<Line> range(int from, int to) {
        return sequence(parts(from, to), to);
    }

    private List<Part> parts(int from, int to) {
        List<Part> parts = new ArrayList<>();
        for (Integer at = steps.ceilingKey(from); at != null && at < to; ) {
            Part part = part(at, to);
            parts.add(part);
            at = steps.ceilingKey(part.end());
        }
        return parts;
    }

    /** Returns the outermost statement that begins at an offset. */
    private Part part(int start, int limit) {
        int backEdge = loops.containsKey(start) ? -1 : lastBackEdges.getOrDefault(start, -1);
        List<MethodInstructions.Handler> handlers = handlersOf(start);
        boolean isLoop = backEdge >= 0
                && (handlers.isEmpty() || backEdge >= handlers.get(0).at());
        int end = code.next(
                isLoop
                        ? backEdge
                        : handlers.isEmpty()
                                ? start
                                : handlers.get(handlers.size() - 1).at());
        if (isLoop) {
            for (Integer at = start; at != null && at < end; at = steps.higherKey(at)) {
                end = Math.max(end, code.next(lastBackEdges.getOrDefault(at, -1)));
                for (MethodInstructions.Handler inner : handlersOf(at)) {
                    end = Math.max(end, endOfHandler(at, inner.at(), limit));
                }
            }
        } else if (!handlers.isEmpty()) {
            end = endOfHandler(start, handlers.get(handlers.size() - 1).at(), limit);
        }
        if (end > limit && steps.subMap(limit, end).size() > 0) {
            throw new IllegalArgumentException("loops or handlers that overlap");
        }
        TreeSet<Integer> targets = new TreeSet<>();
        steps.subMap(start, end).values().forEach(step -> step.jumps().forEach(jump -> targets.add(jump.target())));
        return new Part(start, end, isLoop ? List.of() : handlers, isLoop, new TreeSet<>(targets.tailSet(end)));
    }

    /** Returns the handlers of the outermost {@code try} that begins at an offset. */
    private List<MethodInstructions.Handler> handlersOf(int start) {
        List<MethodInstructions.Handler> all = open.stream()
                .filter(each -> each.start() == start)
                .sorted(Comparator.comparingInt(MethodInstructions.Handler::at))
                .toList();
        return all.stream()
                .filter(each -> each.end() == all.get(all.size() - 1).end())
                .toList();
    }

    /** A handler ends at the first instruction that code before it jumps to. */
    private int endOfHandler(int start, int handler, int limit) {
        return Stream.concat(
                        steps.headMap(handler).values().stream()
                                .flatMap(step -> step.jumps().stream())
                                .map(Jump::target),
                        open.stream().filter(each -> each.start() < start).map(MethodInstructions.Handler::at))
                .filter(target -> target > handler)
                .reduce(limit, Math::min);
    }

    private List<Line> sequence(List<Part> parts, int end) {
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < parts.size(); ) {
            Part first = parts.get(i);
            int reach = reach(first, end);
            int next = i + 1;
            for (; next < parts.size() && parts.get(next).start() < reach; next++) {
                reach = Math.max(reach, reach(parts.get(next), end));
            }
            if (reach < 0) {
                lines.addAll(statement(parts.subList(i, parts.size()), end));
                i += guardsRest(first, end) ? parts.size() : 1;
            } else {
                String label = unit.newName("block");
                exits.put(reach, label);
                List<Line> block = sequence(parts.subList(i, next), reach);
                exits.remove(reach);
                lines.addAll(usedLabels.contains(label) ? braces(label + ":", block) : block);
                i = next;
            }
        }
        return lines;
    }

    /** Returns the farthest target of a part that has no label yet, or -1. */
    private int reach(Part part, int end) {
        return part.targets().stream()
                .filter(target -> target <= end && !exits.containsKey(target))
                .reduce(-1, Math::max);
    }

    /** Whether a part only decides whether the rest of its block runs, which makes it an {@code if}. */
    private boolean guardsRest(Part part, int end) {
        List<Jump> jumps = step(part.start()).jumps();
        return !part.isLoop()
                && part.handlers().isEmpty()
                && jumps.size() == 1
                && jumps.get(0).target() == end
                && !jumps.get(0).condition().isEmpty();
    }

    /** Returns the first of the parts that remain in a block. */
    private List<Line> statement(List<Part> parts, int end) {
        Part part = parts.get(0);
        if (part.isLoop()) {
            return loop(part);
        } else if (!part.handlers().isEmpty()) {
            return attempt(part);
        }
        List<Line> lines = new ArrayList<>(step(part.start()).lines());
        for (Jump jump : step(part.start()).jumps()) {
            if (guardsRest(part, end)) {
                lines.addAll(braces("if (" + jump.negation() + ")", sequence(parts.subList(1, parts.size()), end)));
            } else if (jump.target() != end
                    || parts.size() > 1
                    || step(part.start()).jumps().size() > 1) {
                boolean isBack = jump.target() <= part.start();
                String label = (isBack ? loops : exits).get(jump.target());
                if (label == null) {
                    throw new IllegalArgumentException("a jump into a loop or handler");
                }
                usedLabels.add(label);
                lines.add(text((jump.condition().isEmpty() ? "" : "if (" + jump.condition() + ") ")
                        + (isBack ? "continue " : "break ") + label + ";"));
            }
        }
        return lines;
    }

    private List<Line> loop(Part part) {
        String label = unit.newName("loop");
        loops.put(part.start(), label);
        List<Part> parts = parts(part.start(), part.end());
        String condition = takeCondition(parts, part.end());
        // The end of the body is not the end of the loop, so no jump may be taken for one to there.
        List<Line> body = sequence(parts, part.end() - 1);
        loops.remove(part.start());
        if (!body.isEmpty() && body.get(body.size() - 1).equals(text("continue " + label + ";"))) {
            body.remove(body.size() - 1);
        } else {
            body.add(text("break;"));
        }
        return braces(label + ": while (" + condition + ")", body);
    }

    /** Removes the test with which a loop's body begins, if that leaves the loop, and returns the loop's condition. */
    private String takeCondition(List<Part> body, int end) {
        for (Part part : body) {
            Step step = step(part.start());
            if (part.isLoop() || !part.handlers().isEmpty() || !step.lines().isEmpty()) {
                break;
            } else if (step.jumps().size() == 1
                    && !step.jumps().get(0).condition().isEmpty()
                    && Objects.equals(steps.ceilingKey(end), step.jumps().get(0).target())) {
                return step.jumps().remove(0).negation();
            } else if (!step.jumps().isEmpty()) {
                break;
            }
        }
        return "true";
    }

    private List<Line> attempt(Part part) {
        List<MethodInstructions.Handler> handlers = part.handlers();
        handlers.forEach(open::remove);
        List<Line> lines = braces("try", range(part.start(), handlers.get(0).at()));
        for (int i = 0; i < handlers.size(); i++) {
            MethodInstructions.Handler handler = handlers.get(i);
            lines.addAll(braces(
                    "catch (" + unit.classes().type(handler.type()) + " " + caughtAt(handler.at()) + ")",
                    range(
                            handler.at(),
                            i + 1 < handlers.size() ? handlers.get(i + 1).at() : part.end())));
        }
        return lines;
    }

    private static List<Line> braces(String head, List<Line> body) {
        List<Line> lines = new ArrayList<>(List.of(text(head), OPEN));
        lines.addAll(body);
        lines.add(CLOSE);
        return lines;
    }

    private static Line text(String text) {
        return new Line("", "", text);
    }

    /** Declares a variable where it is first assigned if all its uses are in that block, and otherwise at the top. */
    private String declared(List<Line> lines) {
        Map<String, Integer> blocks = new HashMap<>();
        Set<String> atTop = new TreeSet<>();
        Set<String> reassigned = new HashSet<>();
        Deque<Integer> enclosing = new ArrayDeque<>(List.of(-1));
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            if (line.equals(OPEN)) {
                enclosing.push(i);
            } else if (line.equals(CLOSE)) {
                enclosing.pop();
            }
            TextMarks.VARIABLE
                    .matcher(line.text())
                    .results()
                    .map(use -> use.group(1))
                    .filter(name -> types.containsKey(name) && !enclosing.contains(blocks.getOrDefault(name, -2)))
                    .forEach(atTop::add);
            Integer block = types.containsKey(line.variable())
                    ? blocks.putIfAbsent(line.variable(), enclosing.getFirst())
                    : null;
            if (block != null) {
                (enclosing.contains(block) ? reassigned : atTop).add(line.variable());
            }
        }
        StringBuilder source = new StringBuilder();
        atTop.forEach(name -> source.append(types.get(name) + " " + name + ";\n"));
        for (Line line : lines) {
            source.append(line.position());
            if (line.variable().isEmpty()) {
                source.append(line.text()).append('\n');
                continue;
            }
            if (blocks.remove(line.variable()) != null && !atTop.contains(line.variable())) {
                String type = types.getOrDefault(line.variable(), "");
                boolean infers = KotlinLibrary.isGeneric(type)
                        && !reassigned.contains(line.variable())
                        && !line.text().equals("null");
                source.append(infers ? "var" : type).append(' ');
            }
            source.append(TextMarks.variable(line.variable()) + " = " + line.text() + ";\n");
        }
        return source.toString();
    }
}
