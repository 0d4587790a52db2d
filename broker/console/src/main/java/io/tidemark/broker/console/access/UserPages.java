package io.tidemark.broker.console.access;

import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.access.UserNames;
import io.tidemark.common.text.Blanks;
import java.util.List;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;

/** Lists, adds and removes the users of SCRAM, and sets their passwords. */
public final class UserPages {
    public record UserList(Paged<UserScramCredentialsDescription> users) implements View {}

    public record AddUserForm() implements View {}

    public record PasswordForm(String user) implements View {}

    public record RemoveUserForm(String user) implements View {}

    private UserPages() {}

    public static void addTo(Routes routes) {
        routes.page("users", visit -> new FullPage(MenuItem.USERS, "Users", new UserList(
                Paged.byName(visit, users(visit).all(), UserScramCredentialsDescription::name))));
        routes.page("user-add", _ -> new FullPage(MenuItem.USERS, "Add user", new AddUserForm()));
        routes.action("user-add", UserPages::add);
        routes.page("user-password", visit -> new FullPage(MenuItem.USERS, "Set password",
                new PasswordForm(visit.require("name"))));
        routes.action("user-password", UserPages::setPassword);
        routes.page("user-remove", visit -> new FullPage(MenuItem.USERS, "Remove user",
                new RemoveUserForm(visit.require("name"))));
        routes.action("user-remove", UserPages::remove);
    }

    private static PageResult add(Visit visit) throws CommandException {
        String name = Blanks.strip(visit.require("name"));
        UserNames.checkNew(name);
        if (!users(visit).mechanisms(name).isEmpty())
            throw new CommandException("There is a user '" + name + "' already");
        users(visit).set(name, List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512),
                password(visit));
        return new SeeOther(Href.to("users"), "Added " + name);
    }

    private static PageResult setPassword(Visit visit) throws CommandException {
        String name = visit.require("name");
        visit.requireConfirmation(name);
        users(visit).set(name, users(visit).required(name), password(visit));
        return new SeeOther(Href.to("users"), "Changed the password of " + name);
    }

    private static PageResult remove(Visit visit) throws CommandException {
        String name = visit.require("name");
        visit.requireConfirmation(name);
        users(visit).remove(name, users(visit).required(name));
        return new SeeOther(Href.to("users"), "Removed " + name);
    }

    private static String password(Visit visit) throws CommandException {
        if (visit.text("password").isEmpty() || !visit.text("password").equals(visit.text("again")))
            throw new CommandException("Type the same password twice");
        return visit.text("password");
    }

    private static UserCredentials users(Visit visit) {
        return new UserCredentials(visit.cluster());
    }
}
