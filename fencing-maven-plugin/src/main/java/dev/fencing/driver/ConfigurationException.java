package dev.fencing.driver;

/** An invalid option or input. The message tells the user what is wrong and how to correct it. */
public final class ConfigurationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ConfigurationException(String message) {
        super(message);
    }
}
