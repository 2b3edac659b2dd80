package dev.fencing.java.program.kotlin;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Type;

/** Reads a generic signature from left to right, and returns its parts as Java source. */
final class GenericSignatureReader {

    private final KotlinClasses classes;
    private final String text;
    private int at;

    GenericSignatureReader(KotlinClasses classes, String text) {
        this.classes = classes;
        this.text = text;
    }

    /** Returns the type parameters in their brackets, or nothing. */
    String variables() {
        List<String> variables = new ArrayList<>();
        if (skip('<')) {
            while (!skip('>')) {
                String name = KotlinClasses.identifier(until(":"));
                List<String> bounds = new ArrayList<>();
                while (skip(':')) {
                    if (text.charAt(at) != ':') {
                        bounds.add(type());
                    }
                }
                bounds.remove("Object");
                variables.add(bounds.isEmpty() ? name : name + " extends " + String.join(" & ", bounds));
            }
        }
        return variables.isEmpty() ? "" : "<" + String.join(", ", variables) + ">";
    }

    /** Returns the supertypes in the signature of a class. */
    List<String> supertypes() {
        variables();
        return types();
    }

    /** Returns the remaining types: the supertypes of a class, or the parameters and then the result of a method. */
    List<String> types() {
        List<String> types = new ArrayList<>();
        while (at < text.length() && text.charAt(at) != '^') {
            if (!skip('(') && !skip(')')) {
                types.add(type());
            }
        }
        return types;
    }

    private String type() {
        char kind = text.charAt(at++);
        return switch (kind) {
            case '[' -> type() + "[]";
            case '*' -> "?";
            case '+' -> "? extends " + type();
            case '-' -> "? super " + type();
            case 'T', 'L' -> named();
            default -> Type.getType(String.valueOf(kind)).getClassName();
        };
    }

    private String named() {
        List<String> names = new ArrayList<>();
        List<String> arguments = new ArrayList<>();
        do {
            names.add(until("<.;").replace('/', '.'));
            arguments.clear();
            if (skip('<')) {
                while (!skip('>')) {
                    arguments.add(type());
                }
            }
        } while (skip('.'));
        skip(';');
        return classes.type(String.join("$", names))
                + (arguments.isEmpty() ? "" : "<" + String.join(", ", arguments) + ">");
    }

    private String until(String ends) {
        int start = at;
        while (ends.indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return text.substring(start, at);
    }

    private boolean skip(char wanted) {
        boolean found = text.charAt(at) == wanted;
        at += found ? 1 : 0;
        return found;
    }
}
