# delay.pl QUEUE DELAY_MS: accepts each packet of a netfilter queue after a delay, in the order of arrival. Unlike netem,
# such queues exist in the small kernels of virtual machines too. The constants are those of nfnetlink_queue.h.
use strict;
use POSIX ();

use constant {AF_NETLINK => 16, SOCK_RAW => 3, NETLINK_NETFILTER => 12, REQUEST => 1, ACK => 4, ERROR => 2};
use constant {PACKET => 0x300, VERDICT => 0x301, CONFIG => 0x302, ACCEPT => 1};
use constant {PACKET_HEADER => 1, VERDICT_HEADER => 2, COMMAND => 1, PARAMETERS => 2, MAX_LENGTH => 3, MASK => 4, FLAGS => 5};
use constant {BIND => 1, COPY_META => 1, GSO => 4, MAX_PACKETS => 65_536};
use constant {SOL_SOCKET => 1, SO_RCVBUFFORCE => 33, BUFFER_BYTES => 32 << 20};

my ($queue, $delay_ms) = @ARGV;
my $tick = 1 / POSIX::sysconf(POSIX::_SC_CLK_TCK());
socket my $kernel, AF_NETLINK, SOCK_RAW, NETLINK_NETFILTER or die "Failed to open a netlink socket: $!\n";
setsockopt $kernel, SOL_SOCKET, SO_RCVBUFFORCE, BUFFER_BYTES;

# A minimal Perl lacks this module, and then measures in ticks of 10 ms.
my $is_precise = eval { require Time::HiRes };

sub now { $is_precise ? Time::HiRes::clock_gettime(Time::HiRes::CLOCK_MONOTONIC()) : (POSIX::times())[0] * $tick }

sub request {
    my ($type, $flags, %attributes) = @_;
    my $body = pack 'C C n', 0, 0, $queue;
    $body .= pack 'S S a* x!4', 4 + length $attributes{$_}, $_, $attributes{$_} for keys %attributes;
    send $kernel, pack('L S S L L', 16 + length $body, $type, REQUEST | $flags, 0, 0) . $body, 0;
}

sub configure {
    request CONFIG, ACK, @_;
    recv $kernel, my $answer, 4096, 0;
    my ($type, $error) = unpack 'x4 S x10 l', $answer;
    $! = -$error, die "Failed to configure queue $queue: $!\n" if $type == ERROR && $error;
}

configure COMMAND, pack 'C x n', BIND, 0;
configure MAX_LENGTH, pack 'N', MAX_PACKETS;
configure PARAMETERS, pack 'N C', 0, COPY_META;
# Otherwise the kernel splits each packet of 64 KiB into dozens, and this script limits the bandwidth.
configure MASK, pack('N', GSO), FLAGS, pack('N', GSO);
$| = 1;
print "ready\n";

my @held;
while (1) {
    vec(my $readable = '', fileno $kernel, 1) = 1;
    my $timeout = !@held ? undef : $is_precise ? $held[0][0] - now() : $tick;
    if (select($readable, undef, undef, $timeout) > 0 && defined recv $kernel, my $message, 4096, 0) {
        my ($type, $attribute, $id) = unpack 'x4 S x16 S N', $message;
        push @held, [now() + $delay_ms / 1000, $id] if $type == PACKET && $attribute == PACKET_HEADER;
    }
    request VERDICT, 0, VERDICT_HEADER, pack 'N N', ACCEPT, (shift @held)->[1] while @held && $held[0][0] <= now();
}
