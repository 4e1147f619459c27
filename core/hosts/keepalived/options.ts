/** keepalived's command line. */
import { Arguments } from "../../userland/tools/text/getopt.ts";

export const VERSION = "Keepalived v2.2.7 (01/16,2022)";
export const KEEPALIVED_CONFIG = "/etc/keepalived/keepalived.conf";

const OPTIONS =
  "use-file,f: dont-fork,n log-console,l config-test,t version,v help,h log-detail,D vrrp,P no-syslog,G dump-conf,d " +
  "dont-respawn,R log-facility,S: pid,p: vrrp_pid,r: checkers_pid,c:";

export const USAGE = `Usage: keepalived [OPTION...]
  -f, --use-file=FILE          Use the specified configuration file
  -n, --dont-fork              Don't fork the daemon process
  -l, --log-console            Log messages to local console
  -t, --config-test            Check the configuration for obvious errors
  -v, --version                Display the version number
  -h, --help                   Display this help message`;

export const optionsOf = (args: readonly string[]): Arguments => new Arguments(args, OPTIONS);
