package dev.fencing.java.program.classpath;

import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.SqlText;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Converts bytecode to a flat list of statements that keeps its calls, its field accesses and the flow of object
 * references. A domain method in another module is then analysed like one in the sources.
 */
final class CompiledBody {

    /** Every variable has a unique name and this scope. */
    private static final Span ALL = new Span(0, 1);

    private static final Expression OPAQUE = new Expression.Operation(ALL, "", List.of());

    /** An expression on the stack. ASM knows how many slots it fills, and moves it. */
    private static final class Operand extends SourceValue {
        private final Expression expression;

        Operand(int size, Expression expression) {
            super(size);
            this.expression = expression;
        }
    }

    private record State(List<SourceValue> stack, Map<Integer, Expression> locals) {}

    /** Leaves a value as it is when an instruction duplicates it. */
    private static final SourceInterpreter SIZES = new SourceInterpreter(Opcodes.ASM9) {
        @Override
        public SourceValue copyOperation(AbstractInsnNode node, SourceValue value) {
            return node instanceof VarInsnNode
                    ? new SourceValue(node.getOpcode() == Opcodes.LLOAD || node.getOpcode() == Opcodes.DLOAD ? 2 : 1)
                    : value;
        }
    };

    private final Bytecode file;
    private final String prefix;
    private final List<Statement> statements = new ArrayList<>();
    private final List<SourceValue> stack = new ArrayList<>();
    private final Map<Integer, Expression> locals = new HashMap<>();
    private final Map<Integer, State> jumps = new HashMap<>();
    private int names;

    private CompiledBody(Bytecode file, String prefix) {
        this.file = file;
        this.prefix = prefix;
    }

    /** Returns the method with its body, or unchanged if it is abstract. */
    static Method of(Bytecode file, Method method, List<String> erasedParameters) {
        List<Expression> names =
                method.parameters().stream().map(each -> name(each.name())).toList();
        return file.methods(method.name()).stream()
                .filter(code -> Bytecode.parameters(code.desc).equals(erasedParameters))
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
                        Optional.of(new CompiledBody(file, "v").convert(code, names))))
                .orElse(method);
    }

    private Statement.Block convert(MethodNode code, List<Expression> arguments) {
        locals.put(0, name("this"));
        int slot = Modifier.isStatic(code.access) ? 0 : 1;
        for (int i = 0; i < arguments.size(); i++) {
            locals.put(slot, declare(arguments.get(i)));
            slot += Type.getArgumentTypes(code.desc)[i].getSize();
        }
        Map<Integer, Map<Integer, Expression>> earlier = new HashMap<>();
        boolean reached = true;
        Frame<SourceValue> machine = new Frame<>(code.maxLocals, -1);
        for (Map.Entry<Integer, BytecodeInstruction> each :
                BytecodeInstruction.of(code).entrySet()) {
            enter(each.getKey(), reached);
            earlier.put(each.getKey(), Map.copyOf(locals));
            BytecodeInstruction instruction = each.getValue();
            execute(instruction, machine);
            for (int target : instruction.targets()) {
                jumps.merge(target, frame(), this::join);
                // At a back edge, the variables of the loop head take the values of this iteration.
                earlier.getOrDefault(target, Map.of()).forEach((index, variable) -> {
                    if (!locals.getOrDefault(index, variable).equals(variable)) {
                        assign(variable, load(index));
                    }
                });
            }
            reached = instruction.fallsThrough();
        }
        return new Statement.Block(ALL, statements);
    }

    private void enter(int offset, boolean reached) {
        if (reached) {
            jumps.merge(offset, frame(), this::join);
        }
        // Code that nothing has jumped or fallen into is an exception handler, or a loop with its test at the end.
        State frame = Objects.requireNonNullElseGet(
                jumps.remove(offset), () -> new State(List.of(new SourceValue(1)), Map.copyOf(locals)));
        stack.clear();
        stack.addAll(frame.stack());
        locals.clear();
        locals.putAll(frame.locals());
    }

    private State frame() {
        return new State(List.copyOf(stack), Map.copyOf(locals));
    }

    private State join(State one, State other) {
        Map<Integer, Expression> joined = new HashMap<>(one.locals());
        joined.keySet().retainAll(other.locals().keySet());
        joined.replaceAll((slot, value) -> either(value, other.locals().getOrDefault(slot, value)));
        // The sizes differ after the body of a loop that was taken for an exception handler. The tops still correspond.
        boolean isLonger = one.stack().size() >= other.stack().size();
        List<SourceValue> longer = new ArrayList<>(isLonger ? one.stack() : other.stack());
        List<SourceValue> shorter = isLonger ? other.stack() : one.stack();
        for (int i = 0, at = longer.size() - shorter.size(); i < shorter.size(); i++, at++) {
            longer.set(
                    at,
                    new Operand(longer.get(at).size, either(expression(longer.get(at)), expression(shorter.get(i)))));
        }
        return new State(List.copyOf(longer), joined);
    }

    private Expression either(Expression one, Expression other) {
        return one.equals(other) ? one : declare(new Expression.Conditional(ALL, OPAQUE, one, other));
    }

    private void execute(BytecodeInstruction instruction, Frame<SourceValue> machine) {
        Expression result = evaluate(instruction);
        machine.clearStack();
        stack.forEach(machine::push);
        try {
            machine.execute(instruction.node(), SIZES);
        } catch (AnalyzerException e) {
            throw new IllegalArgumentException("The class file of " + file.name() + " is damaged.", e);
        }
        stack.clear();
        for (int i = 0; i < machine.getStackSize(); i++) {
            stack.add(machine.getStack(i));
        }
        if (!result.equals(OPAQUE)) {
            stack.add(new Operand(stack.remove(stack.size() - 1).size, result));
        }
    }

    /** Adds the statements of an instruction, and returns what it pushes if that is of interest. */
    private Expression evaluate(BytecodeInstruction instruction) {
        int code = instruction.code();
        if (instruction.node() instanceof FieldInsnNode field) {
            return access(code, field);
        } else if (instruction.node() instanceof MethodInsnNode call) {
            return invoke(code, call);
        } else if (instruction.node() instanceof InvokeDynamicInsnNode call) {
            if (call.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
                return closure((Handle) call.bsmArgs[1], arguments(call.desc));
            } else if (call.bsmArgs.length > 0 && call.bsmArgs[0] instanceof String recipe) {
                mention(recipe.replace('\u0001', '?'));
            }
        } else if (instruction.node() instanceof LdcInsnNode constant && constant.cst instanceof String text) {
            mention(text);
        } else if (code == Opcodes.ASTORE) {
            locals.put(instruction.operand(), declare(peek(0)));
        } else if (code == Opcodes.ARETURN) {
            statements.add(new Statement.Return(ALL, Optional.of(peek(0))));
        } else if (code >= Opcodes.IASTORE && code <= Opcodes.SASTORE) {
            assign(new Expression.Element(ALL, peek(2), OPAQUE), OPAQUE);
        }
        return switch (code) {
            case Opcodes.ACONST_NULL -> new Expression.Value(ALL, "null");
            case Opcodes.ALOAD -> load(instruction.operand());
            case Opcodes.AALOAD -> new Expression.Element(ALL, peek(1), OPAQUE);
            case Opcodes.CHECKCAST ->
                new Expression.Cast(ALL, instruction.type().replace('$', '.'), peek(0));
            case Opcodes.NEW -> name(newName());
            default -> OPAQUE;
        };
    }

    private Expression access(int code, FieldInsnNode field) {
        boolean reads = code == Opcodes.GETFIELD || code == Opcodes.GETSTATIC;
        String owner = Bytecode.qualified(field.owner);
        Expression holder =
                code < Opcodes.GETFIELD ? name(owner) : new Expression.Cast(ALL, owner, peek(reads ? 0 : 1));
        Expression select = new Expression.Select(ALL, holder, field.name, CompilerFacts.NONE);
        if (!reads) {
            assign(select, peek(0));
        }
        return reads ? select : OPAQUE;
    }

    private Expression invoke(int code, MethodInsnNode method) {
        List<Expression> arguments = arguments(method.desc);
        String owner = Bytecode.qualified(method.owner);
        Expression receiver = code == Opcodes.INVOKESTATIC ? name(owner) : peek(arguments.size());
        if (method.name.equals("<init>") && receiver instanceof Expression.Name created && !Trees.isThis(created)) {
            declare(created.name(), new Expression.New(ALL, owner, arguments, Optional.empty(), CompilerFacts.NONE));
            return OPAQUE;
        }
        Expression typed = code == Opcodes.INVOKESTATIC
                ? receiver
                : new Expression.Cast(
                        ALL, owner, code == Opcodes.INVOKESPECIAL && Trees.isThis(receiver) ? name("super") : receiver);
        String type = Bytecode.qualified(Type.getReturnType(method.desc));
        CompilerFacts facts = new CompilerFacts(Optional.of(type), Optional.empty(), Optional.empty());
        Expression result = declare(new Expression.Call(ALL, Optional.of(typed), method.name, arguments, facts));
        return type.equals("void") ? OPAQUE : result;
    }

    private Expression closure(Handle method, List<Expression> captured) {
        if (!method.getName().startsWith("lambda$")) {
            return new Expression.Reference(
                    ALL,
                    captured.isEmpty() ? name(Bytecode.qualified(method.getOwner())) : captured.get(0),
                    method.getName(),
                    CompilerFacts.NONE,
                    Optional.empty());
        }
        MethodNode code = file.methods(method.getName()).get(0);
        List<Expression> arguments =
                new ArrayList<>(captured.subList(Modifier.isStatic(code.access) ? 0 : 1, captured.size()));
        List<Parameter> parameters = Bytecode.parameters(method.getDesc()).stream()
                .skip(arguments.size())
                .map(type -> new Parameter(ALL, type, List.of(), newName(), false, List.of()))
                .toList();
        parameters.forEach(each -> arguments.add(name(each.name())));
        return new Expression.Lambda(
                ALL, parameters, new CompiledBody(file, newName()).convert(code, arguments), false, Optional.empty());
    }

    private List<Expression> arguments(String descriptor) {
        List<String> types = Bytecode.parameters(descriptor);
        List<Expression> arguments = new ArrayList<>();
        for (String type : types) {
            Expression value = peek(types.size() - 1 - arguments.size());
            arguments.add(value.equals(OPAQUE) ? new Expression.Cast(ALL, type, value) : value);
        }
        return arguments;
    }

    /** Each use gets a node of its own, because analyses compare nodes by identity. */
    private Expression load(int slot) {
        return locals.get(slot) instanceof Expression.Name variable ? name(variable.name()) : OPAQUE;
    }

    private Expression peek(int depth) {
        return expression(stack.get(stack.size() - 1 - depth));
    }

    private static Expression expression(SourceValue value) {
        return value instanceof Operand operand ? operand.expression : OPAQUE;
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
        return new Expression.Name(ALL, name, CompilerFacts.NONE);
    }
}
