# Raftglass in a container. Build it in the root of the repository:
#   docker build -f deploy/Dockerfile -t raftglass .
# Make a token that outlasts restarts, in a file that other users can't read:
#   (umask 077; echo "RAFTGLASS_TOKEN=$(openssl rand -hex 16)" > ~/raftglass-token)
# Then let it relay a pfsd host, with the page on port 10101 and the stream on port 10100:
#   docker run --rm -p 10101:10101 -p 10100:10100 --env-file ~/raftglass-token raftglass relay pfsd-1

FROM node:26-slim AS build
WORKDIR /raftglass
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts
COPY . .
RUN npm run build

# What is built needs Node and nothing else.
FROM node:26-slim
ENV NODE_ENV=production
# Published ports reach the container from outside its loopback.
ENV RAFTGLASS_HOST=0.0.0.0
COPY --from=build /raftglass/dist /raftglass/dist
COPY --from=build /raftglass/package.json /raftglass/LICENSE /raftglass/
USER node
EXPOSE 10100 10101
STOPSIGNAL SIGTERM
ENTRYPOINT ["node", "/raftglass/dist/server/cli.js"]
CMD ["demo"]
