package dev.holdfast.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.alerts.Receivers.Login;
import dev.holdfast.alerts.Receivers.Mail;
import dev.holdfast.alerts.Receivers.Security;
import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.guest.Passwords;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.net.UnknownHostException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Sends one e-mail. It sets no time limit: {@link SenderProcess} does. */
public final class MailSender {

    private MailSender() {}

    /** @throws UnusableReceivers if a file that the settings name cannot be used */
    public static Outcome send(Mail mail, Alert alert, Optional<String> console) {
        Session session = Session.getInstance(settings(mail));
        String user = mail.login().map(Login::user).orElse(null);
        String password = mail.login().map(login -> login.password().value()).orElse(null);
        try {
            MimeMessage message = message(session, mail, alert, console);
            Transport transport = session.getTransport("smtp");
            transport.connect(mail.host(), mail.port(), user, password);
            try {
                transport.sendMessage(message, message.getAllRecipients());
            } finally {
                close(transport);
            }
            return Outcome.sent(Channel.EMAIL);
        } catch (MessagingException failed) {
            String why = without(user, password, reason(mail, failed));
            return failed instanceof SendFailedException partly && isSentToSome(partly)
                    ? new Outcome(
                            Outcome.Reach.SOME,
                            Channel.EMAIL.label + AlertResult.FAILED + " for some addresses: " + why)
                    : Outcome.failed(Channel.EMAIL, why);
        }
    }

    private static Properties settings(Mail mail) {
        Properties settings = new Properties();
        settings.put("mail.smtp.ssl.enable", String.valueOf(mail.security() == Security.TLS));
        settings.put("mail.smtp.starttls.enable", String.valueOf(mail.security() == Security.STARTTLS));
        settings.put("mail.smtp.starttls.required", String.valueOf(mail.security() == Security.STARTTLS));
        settings.put("mail.smtp.ssl.checkserveridentity", "true");
        mail.caFile().ifPresent(file -> settings.put("mail.smtp.ssl.socketFactory", Trust.only(file)));
        // Otherwise a certificate that the own authority did not issue gets a second try with the usual ones.
        settings.put("mail.smtp.socketFactory.fallback", "false");
        settings.put("mail.smtp.sendpartial", "true");
        settings.put("mail.smtp.quitwait", "false");
        return settings;
    }

    private static MimeMessage message(Session session, Mail mail, Alert alert, Optional<String> console)
            throws MessagingException {
        MimeMessage message = new MimeMessage(session) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", "<" + alert.id() + "@" + alert.cluster() + ".holdfast>");
            }
        };
        message.setFrom(new InternetAddress(mail.from()));
        for (String address : mail.to()) {
            message.addRecipient(Message.RecipientType.TO, new InternetAddress(address));
        }
        message.setSubject(alert.title());
        // Keeps out-of-office replies away (RFC 3834).
        message.setHeader("Auto-Submitted", "auto-generated");
        message.setText(alert.body(console), UTF_8.name());
        message.saveChanges();
        return message;
    }

    private static void close(Transport transport) {
        try {
            transport.close();
        } catch (MessagingException hungUp) {
            // The server has already taken or refused the message.
        }
    }

    private static boolean isSentToSome(SendFailedException failed) {
        return failed.getValidSentAddresses() != null && failed.getValidSentAddresses().length > 0;
    }

    private static String reason(Mail mail, MessagingException failed) {
        List<Throwable> causes = Stream.<Throwable>iterate(failed, Objects::nonNull, Throwable::getCause)
                .toList();
        String server = mail.host() + ":" + mail.port();
        String said = String.valueOf(causes.getLast().getMessage()).strip();
        if (failed instanceof AuthenticationFailedException) {
            return server + " refused the login (" + said + "). Check email.user and its password";
        }
        if (failed instanceof SendFailedException) {
            return server + " said \"" + said + "\". Check email.from and email.to";
        }
        if (causes.getLast() instanceof UnknownHostException) {
            return "no address found for " + mail.host() + ". Check email.host";
        }
        return causes.stream().anyMatch(SSLException.class::isInstance)
                ? "no TLS with " + server + " (" + said + "). Check email.host, email.security and email.caFile"
                : server + ": " + said + ". Check email.host, email.port and email.security";
    }

    /** A server may repeat what it was sent, also as AUTH LOGIN and AUTH PLAIN encode it. */
    private static String without(String user, String password, String text) {
        if (password == null) {
            return text;
        }
        return Stream.of(base64(user + "\0" + user + "\0" + password), base64("\0" + user + "\0" + password))
                .reduce(text, (rest, secret) -> rest.replace(secret, Passwords.MASK))
                .replace(base64(password), Passwords.MASK)
                .replace(password, Passwords.MASK);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
