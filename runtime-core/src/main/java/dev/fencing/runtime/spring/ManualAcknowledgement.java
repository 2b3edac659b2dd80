package dev.fencing.runtime.spring;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * Warns of a job that acknowledges its message by hand. It does so before its one transaction commits, and not at all
 * if the call is skipped. The checker's {@code Brokers} knows the same types and calls.
 */
final class ManualAcknowledgement {

    private static final String BROKERS =
            "(?:(?:jakarta|javax)\\.jms|com\\.rabbitmq|io\\.awspring|org\\.(?:apache|springframework)\\.(?:kafka|pulsar|activemq))\\..*";
    private static final Pattern HANDLE = Pattern.compile(BROKERS + "(?:Acknowledge?ment|\\.Channel)");
    private static final Pattern CALL = Pattern.compile(BROKERS + "#(?:acknowledge\\w*|basicAck|commitA?[sS]ync)\\(.*");

    private ManualAcknowledgement() {}

    static void warnOf(JobMethod job) {
        Method method = job.method();
        boolean takesHandle = Stream.of(method.getParameterTypes())
                .anyMatch(type -> HANDLE.matcher(type.getName()).matches());
        if (!job.keepsTransactions() && (takesHandle || acknowledges(method))) {
            warn(method, "before its transaction commits, so a crash in between loses the message.");
        } else if (takesHandle && job.options().maySkip()) {
            warn(method, "and a skipped call does not, so a duplicate can stall the consumer.");
        }
    }

    private static void warn(Method method, String problem) {
        System.getLogger(FencedJobs.class.getName())
                .log(
                        Level.WARNING,
                        "The @FencedJob " + method.getDeclaringClass().getName() + "." + method.getName()
                                + " acknowledges its message by hand " + problem
                                + " Move the work and @FencedJob to a method of another bean. Call that from the listener, and"
                                + " acknowledge after it has returned.");
    }

    /** Follows the calls and lambdas within the method's class. A JMS message has no handle that would show it. */
    private static boolean acknowledges(Method method) {
        Map<String, Set<String>> calls = calls(method.getDeclaringClass());
        Set<String> seen = new HashSet<>();
        Deque<String> pending = new ArrayDeque<>(List.of(
                member(method.getDeclaringClass().getName(), method.getName(), Type.getMethodDescriptor(method))));
        while (!pending.isEmpty()) {
            String next = pending.remove();
            if (seen.add(next)) {
                pending.addAll(calls.getOrDefault(next, Set.of()));
            }
        }
        return seen.stream().anyMatch(CALL.asMatchPredicate());
    }

    /** Returns the methods that each method of a class calls or refers to. */
    private static Map<String, Set<String>> calls(Class<?> type) {
        Map<String, Set<String>> calls = new HashMap<>();
        try (InputStream content = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            if (content != null) {
                new ClassReader(content).accept(new Collector(type.getName(), calls), ClassReader.SKIP_DEBUG);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the class " + type.getName(), e);
        }
        return calls;
    }

    private static String member(String type, String name, String descriptor) {
        return type.replace('/', '.') + "#" + name + descriptor;
    }

    private static final class Collector extends ClassVisitor {

        private final String type;
        private final Map<String, Set<String>> calls;

        Collector(String type, Map<String, Set<String>> calls) {
            super(SpringAsmInfo.ASM_VERSION);
            this.type = type;
            this.calls = calls;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            Set<String> callees = new HashSet<>();
            calls.put(member(type, name, descriptor), callees);
            return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
                @Override
                public void visitMethodInsn(int opcode, String owner, String callee, String signature, boolean itf) {
                    callees.add(member(owner, callee, signature));
                }

                @Override
                public void visitInvokeDynamicInsn(String callee, String signature, Handle boot, Object... arguments) {
                    for (Object argument : arguments) {
                        if (argument instanceof Handle target) {
                            callees.add(member(target.getOwner(), target.getName(), target.getDesc()));
                        }
                    }
                }
            };
        }
    }
}
