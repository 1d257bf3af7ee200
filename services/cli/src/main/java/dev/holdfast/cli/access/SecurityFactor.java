package dev.holdfast.cli.access;

import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.FactorRequirement;
import dev.holdfast.view.output.Fields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The switch for the whole cluster. */
@Command(
        name = "factor",
        description = {
            "Require a second factor of everybody who may change something.",
            "The shared user operator then only reads. Root on a voter needs no code. "
                    + "With 'optional', only those who have a factor need it.",
        },
        footer = "  ./holdfast security factor required")
final class SecurityFactor extends AccessVerb {

    /** What is typed. */
    enum Rule {
        REQUIRED,
        OPTIONAL
    }

    @Parameters(paramLabel = "RULE", description = "required or optional.")
    private Rule rule;

    @Option(names = "--force", description = "Require it even if that shuts people out.")
    private boolean force;

    @Override
    void change(AccessLog log) {
        FactorRequirement requirement = new FactorRequirement(log);
        if (rule == Rule.REQUIRED) {
            requirement.require(force);
            screen().result(
                            "A second factor is required. The shared operator only reads now, by password and by certificate.",
                            Fields.of("factorRequired", true));
        } else {
            requirement.makeOptional();
            screen().result(
                            "A second factor is optional: those who have one still need it. The shared operator may write.",
                            Fields.of("factorRequired", false));
        }
    }
}
