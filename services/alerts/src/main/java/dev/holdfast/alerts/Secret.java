package dev.holdfast.alerts;

import dev.holdfast.core.guest.Passwords;
import java.nio.file.Path;

/** A password or a URL. One in a file of its own is read when it is needed, so that only its receiver can fail. */
sealed interface Secret {

    /** The field of alerts.yaml that gives it. */
    String field();

    /** @throws UnusableReceivers if its file cannot be read or is empty */
    String value();

    /** Written in alerts.yaml. */
    record Written(String field, String value) implements Secret {

        @Override
        public String toString() {
            return field + " = " + Passwords.MASK;
        }
    }

    /** The first line of a file. */
    record InFile(String field, Path file) implements Secret {

        @Override
        public String value() {
            // The name is not shown: it may be the secret itself, written into the wrong field.
            String name = "the file that " + field + " names";
            return ReceiversFile.text(file, name)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .findFirst()
                    .orElseThrow(() -> new UnusableReceivers(name + " is empty. Write the value on its first line"));
        }
    }
}
