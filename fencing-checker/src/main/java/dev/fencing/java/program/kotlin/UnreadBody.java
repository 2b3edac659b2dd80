package dev.fencing.java.program.kotlin;

import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.classpath.BytecodeInstruction;
import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.classpath.ClassFile.Declared;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;

/**
 * Lists the calls of a method that is not understood, with unknown receivers and arguments, so that the paths still
 * lead through it. The calls of its lambdas, object expressions and default arguments count as its own.
 */
final class UnreadBody {

    private final KotlinClasses classes;
    private final Set<String> statements = new LinkedHashSet<>();
    private final Set<Ref> seen = new HashSet<>();
    private final Deque<Declared> pending = new ArrayDeque<>();

    UnreadBody(KotlinClasses classes) {
        this.classes = classes;
    }

    String source(Declared method, String why) {
        statements.add(KotlinLibrary.UNREAD + "(" + TextMarks.literal(why) + ")");
        for (include(method); !pending.isEmpty(); ) {
            BytecodeInstruction.of(pending.pop().method().orElseThrow())
                    .values()
                    .forEach(this::add);
        }
        return String.join(";\n", statements) + ";\n";
    }

    private void include(Declared method) {
        if (seen.add(method.ref())) {
            pending.add(method);
        }
    }

    private void add(BytecodeInstruction instruction) {
        instruction.member().ifPresent(member -> add(instruction.code(), member));
        if (instruction.node() instanceof InvokeDynamicInsnNode call) {
            for (Object argument : call.bsmArgs) {
                if (argument instanceof Handle target && target.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
                    add(
                            target.getTag() == Opcodes.H_INVOKESTATIC ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL,
                            Ref.of(target.getOwner(), target.getName(), target.getDesc()));
                } else if (argument instanceof String template) {
                    mention(template.replace('\u0001', '?'));
                }
            }
        } else if (instruction.node() instanceof LdcInsnNode load && load.cst instanceof String text) {
            mention(text);
        }
    }

    private void add(int code, Ref named) {
        Ref member = classes.inPart(named);
        Optional<ClassFile> owner = classes.find(member.owner());
        Optional<Declared> hidden = owner.flatMap(type -> type.method(member.name(), member.parameters()))
                .filter(each -> ClassDecompiler.isLambda(each)
                        || each.is(Opcodes.ACC_SYNTHETIC)
                        || member.owner().endsWith("$DefaultImpls"));
        String arguments = member.parameters().stream().map(this::unknown).collect(Collectors.joining(", ", "(", ")"));
        String name = "." + classes.member(member.name().replace("$default", ""));
        if (classes.isAnonymous(member.owner())) {
            owner.orElseThrow().methods().forEach(this::include);
        } else if (hidden.isPresent()) {
            include(hidden.get());
        } else if (code == Opcodes.PUTFIELD) {
            statements.add(unknown(member.owner()) + name + " = " + unknown(member.result()));
        } else if (member.name().equals("<init>")) {
            statements.add("new " + classes.type(member.owner()) + arguments);
        } else if (code >= Opcodes.INVOKEVIRTUAL) {
            statements.add((code == Opcodes.INVOKESTATIC ? classes.type(member.owner()) : unknown(member.owner()))
                    + name
                    + arguments);
        }
    }

    private String unknown(String type) {
        return StackValue.UNKNOWN.castTo(type, classes).text();
    }

    private void mention(String text) {
        statements.add("String text" + statements.size() + " = " + TextMarks.literal(text));
    }
}
