package dev.fencing.run.config;

import java.util.function.Function;

/** An invalid option or input. The message tells the user what is wrong and how to correct it. */
public final class ConfigurationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String onCommandLine;
    private final String inGradle;

    public ConfigurationException(String message) {
        super(message);
        onCommandLine = message;
        inGradle = message;
    }

    /** Creates an error whose message names options, which each front end spells differently. */
    public ConfigurationException(Function<FrontEnd, String> message) {
        super(message.apply(FrontEnd.MAVEN));
        onCommandLine = message.apply(FrontEnd.COMMAND_LINE);
        inGradle = message.apply(FrontEnd.GRADLE);
    }

    /** Creates an error about an option's value. {@code problem} continues the sentence "The option X". */
    public ConfigurationException(FrontEnd.Option option, String problem) {
        this(frontEnd -> "The option " + frontEnd.name(option) + " " + problem);
    }

    /** Returns the message with the command line's names for options. {@link #getMessage} has Maven's. */
    public String onCommandLine() {
        return onCommandLine;
    }

    /** Returns the message with the remedies for a Gradle build. */
    public String inGradle() {
        return inGradle;
    }
}
