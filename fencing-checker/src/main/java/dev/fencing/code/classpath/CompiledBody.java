package dev.fencing.code.classpath;

import dev.fencing.code.classpath.Bytecode.Code;
import dev.fencing.code.classpath.Bytecode.Symbol;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.sql.SqlText;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Converts bytecode to a flat list of statements that keeps its calls, its field accesses and the flow of object
 * references. A domain method in another module is then analysed like one in the sources.
 */
final class CompiledBody {

    /** Every variable has a unique name and this scope. */
    private static final Span ALL = new Span(0, 1);

    private static final Expression OPAQUE = new Expression.Operation(ALL, "", List.of());

    private record Frame(List<Expression> stack, Map<Integer, Expression> locals) {}

    private final Bytecode file;
    private final String prefix;
    private final List<Statement> statements = new ArrayList<>();
    private final List<Expression> stack = new ArrayList<>();
    private final Map<Integer, Expression> locals = new HashMap<>();
    private final Map<Integer, Frame> jumps = new HashMap<>();
    private int names;

    private CompiledBody(Bytecode file, String prefix) {
        this.file = file;
        this.prefix = prefix;
    }

    /** Returns the method with its body, or unchanged if it is abstract. */
    static Method of(Bytecode file, Method method, List<String> erasedParameters) {
        return file.methods(method.name()).stream()
                .filter(code -> code.method().parameters().equals(erasedParameters))
                .findFirst()
                .map(code -> new Method(
                        ALL,
                        method.name(),
                        method.variables(),
                        method.result(),
                        method.resultArguments(),
                        method.parameters(),
                        method.thrown(),
                        method.isPrivate(),
                        method.annotations(),
                        Optional.of(new CompiledBody(file, "v")
                                .convert(
                                        code,
                                        method.parameters().stream()
                                                .map(each -> name(each.name()))
                                                .toList()))))
                .orElse(method);
    }

    private Statement.Block convert(Code code, List<Expression> arguments) {
        locals.put(0, name("this"));
        int slot = code.isStatic() ? 0 : 1;
        for (int i = 0; i < arguments.size(); i++) {
            locals.put(slot, declare(arguments.get(i)));
            slot += size(code.method().parameters().get(i));
        }
        Map<Integer, Map<Integer, Expression>> earlier = new HashMap<>();
        boolean reached = true;
        for (ByteBuffer bytes = code.instructions().duplicate(); bytes.hasRemaining(); ) {
            enter(bytes.position(), reached);
            earlier.put(bytes.position(), Map.copyOf(locals));
            Opcode opcode = Opcode.read(bytes);
            execute(opcode);
            for (int target : opcode.targets()) {
                jumps.merge(target, frame(), this::join);
                // At a back edge, the variables of the loop head take the values of this iteration.
                earlier.getOrDefault(target, Map.of()).forEach((index, variable) -> {
                    if (!locals.getOrDefault(index, variable).equals(variable)) {
                        assign(variable, load(index));
                    }
                });
            }
            reached = opcode.fallsThrough();
        }
        return new Statement.Block(ALL, statements);
    }

    private void enter(int offset, boolean reached) {
        if (reached) {
            jumps.merge(offset, frame(), this::join);
        }
        // Code that nothing has jumped or fallen into is an exception handler, or a loop with its test at the end.
        Frame frame = Objects.requireNonNullElseGet(
                jumps.remove(offset), () -> new Frame(List.of(OPAQUE), Map.copyOf(locals)));
        stack.clear();
        stack.addAll(frame.stack());
        locals.clear();
        locals.putAll(frame.locals());
    }

    private Frame frame() {
        return new Frame(List.copyOf(stack), Map.copyOf(locals));
    }

    private Frame join(Frame one, Frame other) {
        Map<Integer, Expression> joined = new HashMap<>(one.locals());
        joined.keySet().retainAll(other.locals().keySet());
        joined.replaceAll((slot, value) -> either(value, other.locals().getOrDefault(slot, value)));
        // The sizes differ after the body of a loop that was taken for an exception handler. The tops still correspond.
        boolean isLonger = one.stack().size() >= other.stack().size();
        List<Expression> longer = new ArrayList<>(isLonger ? one.stack() : other.stack());
        List<Expression> shorter = isLonger ? other.stack() : one.stack();
        for (int i = 0, at = longer.size() - shorter.size(); i < shorter.size(); i++, at++) {
            longer.set(at, either(longer.get(at), shorter.get(i)));
        }
        return new Frame(List.copyOf(longer), joined);
    }

    private Expression either(Expression one, Expression other) {
        return one.equals(other) ? one : declare(new Expression.Conditional(ALL, OPAQUE, one, other));
    }

    private void execute(Opcode opcode) {
        int code = opcode.code();
        switch (code) {
            case Opcode.LDC, Opcode.LDC_W -> {
                file.string(opcode.operand()).ifPresent(this::mention);
                stack.add(OPAQUE);
            }
            case Opcode.ALOAD -> stack.add(load(opcode.operand()));
            case Opcode.ASTORE -> locals.put(opcode.operand(), declare(pop(1)));
            case Opcode.AALOAD -> stack.add(new Expression.Element(ALL, pop(2), OPAQUE));
            case Opcode.ARETURN -> statements.add(new Statement.Return(ALL, Optional.of(pop(1))));
            case Opcode.CHECKCAST -> stack.add(new Expression.Cast(ALL, file.className(opcode.operand()), pop(1)));
            case Opcode.NEW -> stack.add(name(newName()));
            case Opcode.SWAP -> Collections.swap(stack, stack.size() - 1, stack.size() - 2);
            case Opcode.GETSTATIC, Opcode.PUTSTATIC, Opcode.GETFIELD, Opcode.PUTFIELD ->
                access(code, file.member(opcode.operand()));
            case Opcode.INVOKEVIRTUAL, Opcode.INVOKESPECIAL, Opcode.INVOKESTATIC, Opcode.INVOKEINTERFACE ->
                invoke(code, file.member(opcode.operand()));
            case Opcode.INVOKEDYNAMIC -> {
                Symbol call = file.dynamicCall(opcode.operand());
                List<Expression> captured = arguments(call);
                file.recipe(opcode.operand()).ifPresent(parts -> mention(parts.replace('\u0001', '?')));
                push(
                        file.implementation(opcode.operand())
                                .map(method -> closure(method, captured))
                                .orElse(OPAQUE),
                        size(call.result()));
            }
            default -> {
                if (code >= Opcode.DUP && code <= Opcode.DUP2_X2) {
                    int from = stack.size() - 1 - (code - Opcode.DUP) / 3;
                    stack.addAll(from - (code - Opcode.DUP) % 3, List.copyOf(stack.subList(from, stack.size())));
                } else if (code >= Opcode.IASTORE && code <= Opcode.SASTORE) {
                    assign(new Expression.Element(ALL, pop(opcode.pops()), OPAQUE), OPAQUE);
                } else {
                    pop(opcode.pops());
                    push(code == Opcode.ACONST_NULL ? new Expression.Value(ALL, "null") : OPAQUE, opcode.pushes());
                }
            }
        }
    }

    private void access(int code, Symbol field) {
        boolean reads = code == Opcode.GETFIELD || code == Opcode.GETSTATIC;
        Expression value = pop(reads ? 0 : size(field.result()));
        Expression holder =
                code < Opcode.GETFIELD ? name(field.owner()) : new Expression.Cast(ALL, field.owner(), pop(1));
        Expression select = new Expression.Select(ALL, holder, field.name(), Facts.NONE);
        if (reads) {
            push(select, size(field.result()));
        } else {
            assign(select, value);
        }
    }

    private void invoke(int code, Symbol method) {
        List<Expression> arguments = arguments(method);
        Expression receiver = code == Opcode.INVOKESTATIC ? name(method.owner()) : pop(1);
        if (method.name().equals("<init>") && receiver instanceof Expression.Name created && !Trees.isThis(created)) {
            declare(created.name(), new Expression.New(ALL, method.owner(), arguments, Optional.empty(), Facts.NONE));
            return;
        }
        Expression typed = code == Opcode.INVOKESTATIC
                ? receiver
                : new Expression.Cast(
                        ALL,
                        method.owner(),
                        code == Opcode.INVOKESPECIAL && Trees.isThis(receiver) ? name("super") : receiver);
        Facts facts = new Facts(Optional.of(method.result()), Optional.empty(), Optional.empty());
        push(
                declare(new Expression.Call(ALL, Optional.of(typed), method.name(), arguments, facts)),
                size(method.result()));
    }

    private Expression closure(Symbol method, List<Expression> captured) {
        if (!method.name().startsWith("lambda$")) {
            return new Expression.Reference(
                    ALL,
                    captured.isEmpty() ? name(method.owner()) : captured.get(0),
                    method.name(),
                    Facts.NONE,
                    Optional.empty());
        }
        Code code = file.methods(method.name()).get(0);
        List<Expression> arguments = new ArrayList<>(captured.subList(code.isStatic() ? 0 : 1, captured.size()));
        List<Parameter> parameters = method.parameters().stream()
                .skip(arguments.size())
                .map(type -> new Parameter(ALL, type, List.of(), newName(), false, List.of()))
                .toList();
        parameters.forEach(each -> arguments.add(name(each.name())));
        return new Expression.Lambda(
                ALL, parameters, new CompiledBody(file, newName()).convert(code, arguments), false, Optional.empty());
    }

    private List<Expression> arguments(Symbol method) {
        List<Expression> arguments = new ArrayList<>();
        for (int i = method.parameters().size() - 1; i >= 0; i--) {
            String type = method.parameters().get(i);
            Expression value = pop(size(type));
            arguments.add(0, value.equals(OPAQUE) ? new Expression.Cast(ALL, type, value) : value);
        }
        return arguments;
    }

    /** Each use gets a node of its own, because analyses compare nodes by identity. */
    private Expression load(int slot) {
        return locals.get(slot) instanceof Expression.Name variable ? name(variable.name()) : OPAQUE;
    }

    private void push(Expression value, int slots) {
        stack.addAll(Collections.nCopies(slots, value));
    }

    /** Removes slots from the stack and returns the lowest. */
    private Expression pop(int slots) {
        Expression lowest = OPAQUE;
        for (int i = 0; i < slots; i++) {
            lowest = stack.remove(stack.size() - 1);
        }
        return lowest;
    }

    /** Keeps a string as a statement of its own, which is enough to tell which tables a method may write. */
    private void mention(String text) {
        statements.add(new Statement.Run(ALL, new Expression.Text(ALL, SqlText.of(text))));
    }

    private void assign(Expression target, Expression value) {
        statements.add(new Statement.Run(ALL, new Expression.Assignment(ALL, target, "=", value)));
    }

    private Expression declare(Expression value) {
        return declare(newName(), value);
    }

    private Expression declare(String name, Expression value) {
        statements.add(new Statement.Local(ALL, "var", List.of(), name, Optional.of(value), List.of()));
        return name(name);
    }

    private String newName() {
        return prefix + "#" + names++;
    }

    private static Expression name(String name) {
        return new Expression.Name(ALL, name, Facts.NONE);
    }

    private static int size(String type) {
        return switch (type) {
            case "void" -> 0;
            case "long", "double" -> 2;
            default -> 1;
        };
    }
}
