package dev.fencing.run.config;

import dev.fencing.run.config.FrontEnd.Option;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;

/** Parses the encoding option. */
public final class Encoding {

    private Encoding() {}

    public static Charset named(String name) {
        try {
            return Charset.forName(name.strip());
        } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
            throw new ConfigurationException(
                    Option.ENCODING, "names the unknown encoding '" + name + "': use a name such as UTF-8.");
        }
    }
}
