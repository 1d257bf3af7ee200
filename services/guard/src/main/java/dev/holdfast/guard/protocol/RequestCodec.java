package dev.holdfast.guard.protocol;

import dev.holdfast.host.disk.DeviceActivity;
import dev.holdfast.host.network.Tap;
import java.nio.file.Path;

/** Requests as bytes. A tag is never used again for something else. */
final class RequestCodec {

    private RequestCodec() {}

    static void write(Request request, WireOut out) {
        switch (request) {
            case Request.Hello hello ->
                out.tag(1).number(hello.version()).text(hello.role()).process(hello.process());
            case Request.Arm arm ->
                out.tag(2).incarnation(arm.incarnation()).timeLeft(arm.lease()).duration(arm.wd());
            case Request.Feed feed ->
                out.tag(3).incarnation(feed.incarnation()).timeLeft(feed.lease()).duration(feed.wd());
            case Request.CheckIn checkIn -> out.tag(4).incarnation(checkIn.incarnation());
            case Request.GiveUp giveUp -> out.tag(5).incarnation(giveUp.incarnation()).text(giveUp.why());
            case Request.Acknowledge acknowledge -> out.tag(6).incarnation(acknowledge.incarnation());
            case Request.Disarm disarm -> out.tag(7).incarnation(disarm.incarnation());
            case Request.Start start -> writeStart(start.order(), out);
            case Request.Stop stop ->
                out.tag(9).text(stop.guest()).number(stop.epoch()).duration(stop.grace());
            case Request.ListGuests _ -> out.tag(10);
            case Request.Freeze freeze -> out.tag(11).text(freeze.guest()).duration(freeze.atMost());
            case Request.Thaw thaw -> out.tag(12).text(thaw.guest());
            case Request.AddHelper helper -> out.tag(13).process(helper.process());
            case Request.RemoveHelper helper -> out.tag(14).process(helper.process());
            case Request.AskStatus _ -> out.tag(15);
            case Request.Begin begin -> out.tag(16).present(begin.present());
            case Request.AskPresent _ -> out.tag(17);
            case Request.MayRun mayRun -> out.tag(18).incarnation(mayRun.incarnation()).numbers(mayRun.guests());
            case Request.AskRunning _ -> out.tag(19);
            case Request.EndGuests end -> out.tag(20).incarnation(end.incarnation()).text(end.why());
            case Request.GuestsEnded ended -> out.tag(21).incarnation(ended.incarnation());
            case Request.AskDevice _ -> out.tag(24);
            case Request.TestDevice test -> out.tag(25).incarnation(test.incarnation()).flag(test.begins());
            case Request.HoldRoles held -> out.tag(26).rolesOrNull(held.roles());
            case Request.BeforeHeartbeat before -> PromiseCodec.write(before.notice(), out.tag(28).incarnation(before.incarnation()));
            case Request.Resume _ -> out.tag(29);
            case Request.SetPeers set -> PromiseCodec.write(set.peers(), out.tag(30));
            case Request.KnowPeer know -> PromiseCodec.write(know.contact(), out.tag(31).text(know.node()));
            case Request.PauseAsks pause -> out.tag(32).incarnation(pause.incarnation());
            case Request.AskPromises _ -> out.tag(33);
            case Request.KeepFloor floor -> out.tag(34).text(floor.guest()).number(floor.epoch());
            case Request.WatchDisks watch -> writeDisks(watch, out.tag(40));
        }
    }

    static Request read(WireIn in) {
        int tag = in.tag();
        return switch (tag) {
            case 1 -> new Request.Hello(in.number(), in.text(), in.process());
            case 2 -> new Request.Arm(in.incarnation(), in.timeLeft(), in.duration());
            case 3 -> new Request.Feed(in.incarnation(), in.timeLeft(), in.duration());
            case 4 -> new Request.CheckIn(in.incarnation());
            case 5 -> new Request.GiveUp(in.incarnation(), in.text());
            case 6 -> new Request.Acknowledge(in.incarnation());
            case 7 -> new Request.Disarm(in.incarnation());
            case 8 -> new Request.Start(readOrder(in));
            case 22 -> new Request.Start(readOrder(in).as(in.accountOrNull(), in.limitsOrNull()));
            case 23, 27 ->
                new Request.Start(readOrder(in).as(in.accountOrNull(), in.limitsOrNull()).with(in.taps(tag == 27)));
            case 9 -> new Request.Stop(in.text(), in.longNumber(), in.duration());
            case 10 -> new Request.ListGuests();
            case 11 -> new Request.Freeze(in.text(), in.duration());
            case 12 -> new Request.Thaw(in.text());
            case 13 -> new Request.AddHelper(in.process());
            case 14 -> new Request.RemoveHelper(in.process());
            case 15 -> new Request.AskStatus();
            case 16 -> new Request.Begin(in.present());
            case 17 -> new Request.AskPresent();
            case 18 -> new Request.MayRun(in.incarnation(), in.numbers());
            case 19 -> new Request.AskRunning();
            case 20 -> new Request.EndGuests(in.incarnation(), in.text());
            case 21 -> new Request.GuestsEnded(in.incarnation());
            case 24 -> new Request.AskDevice();
            case 25 -> new Request.TestDevice(in.incarnation(), in.flag());
            case 26 -> new Request.HoldRoles(in.rolesOrNull());
            case 28 -> new Request.BeforeHeartbeat(in.incarnation(), PromiseCodec.notice(in));
            case 29 -> new Request.Resume();
            case 30 -> new Request.SetPeers(PromiseCodec.peers(in));
            case 31 -> new Request.KnowPeer(in.text(), PromiseCodec.contact(in));
            case 32 -> new Request.PauseAsks(in.incarnation());
            case 33 -> new Request.AskPromises();
            case 34 -> new Request.KeepFloor(in.text(), in.longNumber());
            case 40 -> new Request.WatchDisks(
                    in.list(() -> new DeviceActivity(Path.of(in.text()), Path.of(in.text()))), in.flag(), in.duration());
            default -> throw new IllegalArgumentException("unknown request " + tag);
        };
    }

    /** A guard of an older release knows the first form only, and must not start as root what is to run as another. */
    private static void writeStart(StartOrder order, WireOut out) {
        if (!order.taps().isEmpty()) {
            // Nor must it put a card of a VLAN on the whole bridge.
            boolean withVlans = order.taps().stream().anyMatch(tap -> tap.vlan() != Tap.NO_VLAN);
            writeOrder(order, out.tag(withVlans ? 27 : 23)).accountOrNull(order.account()).limitsOrNull(order.limits())
                    .taps(order.taps(), withVlans);
        } else if (order.account() == null && order.limits() == null) {
            writeOrder(order, out.tag(8));
        } else {
            writeOrder(order, out.tag(22)).accountOrNull(order.account()).limitsOrNull(order.limits());
        }
    }

    private static void writeDisks(Request.WatchDisks watch, WireOut out) {
        out.number(watch.disks().size());
        watch.disks().forEach(disk -> out.text(disk.name().toString()).text(disk.stat().toString()));
        out.flag(watch.areFolders()).duration(watch.limit());
    }

    private static WireOut writeOrder(StartOrder order, WireOut out) {
        return out.text(order.guest())
                .number(order.epoch())
                .incarnation(order.incarnation())
                .texts(order.command())
                .texts(order.environment())
                .text(order.directory().toString())
                .text(order.log().toString())
                .addressOrNull(order.address());
    }

    private static StartOrder readOrder(WireIn in) {
        return new StartOrder(
                in.text(),
                in.longNumber(),
                in.incarnation(),
                in.list(in::text),
                in.map(in::text),
                Path.of(in.text()),
                Path.of(in.text()),
                in.addressOrNull());
    }
}
