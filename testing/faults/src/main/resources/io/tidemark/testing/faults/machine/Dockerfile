# A machine of the fault harness: the base of Tidemark's own image, and the programs that inject faults.
FROM eclipse-temurin:25-jre
RUN command -v iptables && command -v tc && command -v perl && ls /usr/lib/*/faketime \
 || { apt-get update && apt-get install --yes --no-install-recommends iptables iproute2 perl-base libfaketime; }
ENTRYPOINT ["sleep", "infinity"]
