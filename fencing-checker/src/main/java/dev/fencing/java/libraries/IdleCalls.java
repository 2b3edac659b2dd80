package dev.fencing.java.libraries;

import java.util.regex.Pattern;

/** The methods of the JDK that only compute, count or wait, and so do none of a job's work. */
public final class IdleCalls {

    private static final Pattern METHODS = Pattern.compile(
            "Thread\\.(sleep|currentThread|interrupt|isInterrupted|getName)|TimeUnit\\.\\w+|System\\.(nanoTime|currentTimeMillis)"
                    + "|Atomic(Long|Integer)\\.(get|\\w+crementAndGet|getAnd\\w+crement)|LongAdder\\.\\w+|Timestamp\\.(from|valueOf)"
                    + "|\\w*\\.(getMessage|getCause|getClass|getSimpleName|toString)");

    private IdleCalls() {}

    public static boolean has(String type, String method) {
        return (Containers.isValue(type) && !Containers.mutates(method))
                || (type.startsWith("java.util.")
                        && Containers.isSynchronous(type)
                        && method.matches("size|isEmpty|isPresent|get|of|stream|empty"))
                || METHODS.matcher(LibraryTypes.simple(type) + "." + method).matches();
    }

    /** Printing is logging only if it goes to the console. */
    public static boolean mayWriteFile(String type, String receiver) {
        return type.startsWith("java.io.Print") && !receiver.matches("System\\.(out|err)");
    }
}
